package com.example.brokers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import dev.viewstamped.ChildProcess;
import dev.viewstamped.FreePorts;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Uuid;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Apache Kafka in KRaft mode, as a process of its own.
 */
final class KafkaServer implements AutoCloseable {

	private final int port = FreePorts.find(24092, 2);

	private final Path directory = Programs.emptyDirectory("kafka");

	private final Path settings = this.directory.resolve("server.properties");

	private final Path log = this.directory.resolve("kafka.log");

	private ChildProcess process;

	KafkaServer() throws IOException {
		Files.writeString(this.settings, """
				process.roles=broker,controller
				node.id=1
				controller.quorum.voters=1@localhost:%2$s
				controller.listener.names=CONTROLLER
				listeners=PLAINTEXT://localhost:%1$s,CONTROLLER://localhost:%2$s
				log.dirs=%3$s/data
				offsets.topic.replication.factor=1
				offsets.topic.num.partitions=1
				transaction.state.log.replication.factor=1
				transaction.state.log.min.isr=1
				transaction.state.log.num.partitions=1
				group.initial.rebalance.delay.ms=0
				""".formatted(this.port, this.port + 1, this.directory));
		assertThat(Programs
			.java(this.log, "kafka.tools.StorageTool", "format", "-t", Uuid.randomUuid().toString(), "-c",
					this.settings.toString())
			.awaitExit(Programs.TIMEOUT)).as("exit code, see %s", this.log).isZero();
		start();
	}

	void start() throws IOException {
		this.process = Programs.java(this.log, "kafka.Kafka", this.settings.toString());
		this.process.awaitPort(Programs.TIMEOUT, this.port);
	}

	String address() {
		return "localhost:" + this.port;
	}

	void createTopic(String name, int partitions) throws Exception {
		try (Admin admin = Admin.create(Map.of("bootstrap.servers", address()))) {
			admin.createTopics(List.of(new NewTopic(name, partitions, (short) 1))).all().get();
		}
	}

	void stop() {
		this.process.stop(Programs.TIMEOUT);
	}

	@Override
	public void close() {
		this.process.kill();
	}

}
