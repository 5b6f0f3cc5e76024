package com.example.brokers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import dev.viewstamped.ChildProcess;
import dev.viewstamped.FreePorts;
import dev.viewstamped.Launcher;

import org.springframework.amqp.core.QueueBuilder;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitAdmin;
import org.springframework.amqp.rabbit.core.RabbitTemplate;

/**
 * Debian's {@code rabbitmq-server}, as a process of the current user.
 */
final class RabbitServer implements AutoCloseable {

	static final String DEAD_LETTERS = "dead";

	private static final Path PROGRAM = Path.of("/usr/lib/rabbitmq/bin/rabbitmq-server");

	private final int port = FreePorts.find(24672, 3);

	private final CachingConnectionFactory connections = new CachingConnectionFactory("localhost", this.port);

	private final RabbitAdmin admin = new RabbitAdmin(this.connections);

	private final ChildProcess portMapper;

	private final ChildProcess process;

	RabbitServer() throws IOException {
		if (!Files.isExecutable(PROGRAM)) {
			throw new IllegalStateException(PROGRAM + " is missing. Install the package rabbitmq-server");
		}
		Path directory = Programs.emptyDirectory("rabbitmq");
		Path log = directory.resolve("rabbitmq.log");
		// Erlang would otherwise start a port mapper that outlives the test
		this.portMapper = Launcher.of("epmd", "-port", String.valueOf(this.port + 2)).start(log);
		this.portMapper.awaitPort(Programs.TIMEOUT, this.port + 2);
		this.process = Launcher.of(PROGRAM.toString())
			.environment(Map.of("HOME", directory.toString(), "RABBITMQ_NODENAME", "test@localhost",
					"RABBITMQ_NODE_PORT", String.valueOf(this.port), "RABBITMQ_DIST_PORT",
					String.valueOf(this.port + 1), "ERL_EPMD_PORT", String.valueOf(this.port + 2),
					"RABBITMQ_MNESIA_BASE", directory + "/data", "RABBITMQ_LOG_BASE", directory.toString(),
					"RABBITMQ_ENABLED_PLUGINS_FILE", directory + "/plugins"))
			.start(log);
		this.process.awaitPort(Programs.TIMEOUT, this.port);
		this.admin.declareQueue(QueueBuilder.durable(DEAD_LETTERS).build());
	}

	int port() {
		return this.port;
	}

	/**
	 * Create a quorum queue with the limit of attempts that is the default in RabbitMQ 4.
	 */
	void createQueue(String name) {
		this.admin.declareQueue(QueueBuilder.durable(name)
			.quorum()
			.deliveryLimit(20)
			.deadLetterExchange("")
			.deadLetterRoutingKey(DEAD_LETTERS)
			.build());
	}

	RabbitTemplate template() {
		return this.admin.getRabbitTemplate();
	}

	@Override
	public void close() {
		this.connections.destroy();
		this.process.kill();
		this.portMapper.kill();
	}

}
