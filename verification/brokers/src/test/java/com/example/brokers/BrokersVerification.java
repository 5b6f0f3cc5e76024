package com.example.brokers;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.example.brokers.guide.Warehouse;
import com.example.brokers.guide.WorkerApplication;
import dev.viewstamped.ChildProcess;
import dev.viewstamped.FreePorts;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.autoconfigure.ImportReplicatedServices;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.amqp.support.converter.JacksonJsonMessageConverter;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jms.connection.SingleConnectionFactory;
import org.springframework.jms.core.JmsTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs three workers beside Kafka, Artemis and RabbitMQ through every kind of delay. The
 * length of the outage is {@code -Dbrokers.outage}, in seconds.
 */
class BrokersVerification {

	private static final Duration OUTAGE = Duration.ofSeconds(Long.getLong("brokers.outage", 360));

	private static final String WAITS = "waits for the group, and its message will be retried";

	private static final List<String> SOURCES = List.of("Kafka topics", "JMS destination", "RabbitMQ queues");

	private final Path directory = Programs.emptyDirectory("workers");

	private final int firstPort = FreePorts.find(24640, 3);

	private final ChildProcess[] workers = new ChildProcess[3];

	private final List<ChildProcess> started = new ArrayList<>();

	private final List<String> sent = new ArrayList<>();

	private final List<AutoCloseable> resources = new ArrayList<>();

	private KafkaServer kafka;

	private ArtemisServer artemis;

	private RabbitServer rabbit;

	private KafkaProducer<String, String> producer;

	private JmsTemplate jms;

	private VrOperations vr;

	private RemoteStock stock;

	private String requestTimeout = "5s";

	BrokersVerification() throws IOException {
	}

	@Test
	void everyMessageIsApplied() throws Exception {
		startBrokers();
		coldStartWithBacklog();
		outageWithShutdown();
		overload();
		rollout();
		kill();
		shutdownWhileKafkaIsDown();
		damagedMessage();

		Map<String, Integer> counts = counts();
		assertThat(counts).containsOnlyKeys(this.sent);
		counts.keySet().removeIf((article) -> article.startsWith("returns"));
		assertThat(counts.values()).as("applications with the code of the guide").containsOnly(1);
		assertEventsArrive();
		assertThat(allLogs()).doesNotContain("poll timeout has expired", "does not wait for the group");
		System.out.printf("%s messages applied, %s of them with the guide's code%n", this.sent.size(), counts.size());
	}

	@Test
	void listenerWithoutAKeyCountsEachMessageOnceThroughLossesOfTheQuorum() throws Exception {
		startBrokers();
		this.requestTimeout = "1s";
		for (int id = 0; id < 3; id++) {
			start(id, "next");
		}
		IntStream.range(0, 3).forEach(this::awaitReady);
		for (int loss = 0; loss < 20; loss++) {
			List<ChildProcess> paused = List.of(this.workers[loss % 3], this.workers[(loss + 1) % 3]);
			send("returns", "before" + loss, 10);
			for (ChildProcess worker : paused) {
				worker.signal("STOP");
			}
			send("returns", "during" + loss, 10);
			Thread.sleep(2500);
			for (ChildProcess worker : paused) {
				worker.signal("CONT");
			}
			awaitApplied();
		}
		assertThat(counts().values()).hasSameSizeAs(this.sent).containsOnly(1);
		assertThat(allLogs()).contains("has had no reply yet");
	}

	private void startBrokers() throws Exception {
		this.kafka = closeLater(new KafkaServer());
		this.rabbit = closeLater(new RabbitServer());
		this.artemis = new ArtemisServer();
		this.resources.add(0, this.artemis::stop);
		for (String name : List.of("deliveries", "returns", "received", "stream")) {
			this.kafka.createTopic(name, name.equals("received") ? 1 : 6);
			this.rabbit.createQueue(name);
		}
		this.producer = closeLater(
				new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", this.kafka.address()),
						new StringSerializer(), new StringSerializer()));
		SingleConnectionFactory connections = new SingleConnectionFactory(
				new ActiveMQConnectionFactory(this.artemis.url()));
		this.resources.add(0, connections::destroy);
		this.jms = new JmsTemplate(connections);
		ConfigurableApplicationContext client = closeLater(new SpringApplicationBuilder(Client.class)
			.properties("vr.mode=client", "vr.members=" + members(), "spring.application.name=worker",
					"spring.artemis.mode=native")
			.run());
		this.vr = client.getBean(VrOperations.class);
		this.stock = client.getBean(RemoteStock.class);
	}

	private void coldStartWithBacklog() throws Exception {
		send("deliveries", "backlog", 200);
		start(0, "first");
		awaitWaiting(0);
		start(1, "first");
		start(2, "first");
		awaitApplied();
	}

	private void outageWithShutdown() throws Exception {
		stop(1);
		this.workers[2].kill();
		int logged = log(0).length();
		send("deliveries", "outage", 100);
		Programs.await("a listener waits", () -> log(0).substring(logged).contains(WAITS));
		assertThat(stop(0)).as("shutdown of a waiting worker").isLessThan(Duration.ofSeconds(25));
		start(0, "first");
		awaitWaiting(0);
		Thread.sleep(OUTAGE.toMillis());
		start(1, "first");
		start(2, "first");
		awaitApplied();
	}

	private void overload() throws Exception {
		ExecutorService flood = Executors.newCachedThreadPool();
		for (int i = 0; i < 60; i++) {
			flood.execute(() -> flood(() -> this.stock.receive(UUID.randomUUID().toString(), Warehouse.SLOW)));
			flood.execute(() -> flood(() -> this.stock.receive(UUID.randomUUID().toString(), 0, Warehouse.SLOW)));
		}
		try {
			send("deliveries", "overload", 50);
			for (String source : SOURCES) {
				Programs.await("the listener of the " + source + " is refused", () -> allLogs().lines()
					.anyMatch((line) -> line.contains(source) && line.contains("the group is overloaded")));
			}
		}
		finally {
			flood.shutdownNow();
		}
		awaitApplied();
	}

	private static void flood(Runnable call) {
		while (!Thread.currentThread().isInterrupted()) {
			try {
				call.run();
			}
			catch (VrException ex) {
				LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
			}
		}
	}

	private void rollout() throws Exception {
		send("returns", "rollout", 100);
		for (int id = 0; id < 3; id++) {
			stop(id);
			send("deliveries", "rollout" + id, 30);
			start(id, "next");
			awaitReady(id);
		}
		awaitApplied();
	}

	private void kill() throws Exception {
		int primary = primary();
		send("deliveries", "kill", 200);
		send("returns", "kill", 50);
		this.workers[primary].kill();
		start(primary, "next");
		awaitReady(primary);
		awaitApplied();
	}

	private void shutdownWhileKafkaIsDown() throws Exception {
		this.kafka.stop();
		for (int i = 0; i < 20; i++) {
			this.jms.convertAndSend("deliveries", "no-kafka-" + i);
			this.sent.add("no-kafka-" + i);
		}
		awaitApplied();
		int primary = primary();
		System.out.println("Shutdown while Kafka is down: " + stop(primary));
		assertThat(log(primary)).doesNotContain("still uses the locks");
		this.kafka.start();
		start(primary, "next");
		awaitReady(primary);
	}

	private void damagedMessage() throws Exception {
		sendToAll("deliveries", Warehouse.DAMAGED);
		send("deliveries", "after", 10);
		awaitApplied();
		Programs.await("Kafka's error handler gives up", () -> allLogs().contains("exhausted for deliveries-"));
		Programs.await("Artemis has a dead letter", () -> this.artemis.messagesIn(ArtemisServer.DEAD_LETTERS) > 0);
		assertThat(this.jms.receiveAndConvert(ArtemisServer.DEAD_LETTERS)).isEqualTo("jms-damaged");
		assertThat(this.rabbit.template().receiveAndConvert(RabbitServer.DEAD_LETTERS, 60_000))
			.isEqualTo("rabbit-damaged");
	}

	private void assertEventsArrive() {
		// With Jackson on the class path, Spring Boot makes the workers send JSON
		this.rabbit.template().setMessageConverter(new JacksonJsonMessageConverter());
		Set<Object> fromRabbit = new HashSet<>();
		while (!fromRabbit.containsAll(this.sent)) {
			Object article = this.rabbit.template().receiveAndConvert("received");
			Object next = (article != null) ? article : this.rabbit.template().receiveAndConvert("received", 120_000);
			assertThat(next).as("event after %s of %s", fromRabbit.size(), this.sent.size()).isNotNull();
			fromRabbit.add(next);
		}
		Set<String> fromKafka = new HashSet<>();
		try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
				Map.of("bootstrap.servers", this.kafka.address(), "auto.offset.reset", "earliest"),
				new StringDeserializer(), new StringDeserializer())) {
			consumer.assign(List.of(new TopicPartition("received", 0)));
			Programs.await("all events are in Kafka", () -> {
				consumer.poll(Duration.ofMillis(200)).forEach((record) -> fromKafka.add(record.value()));
				return fromKafka.containsAll(this.sent);
			});
		}
	}

	private void send(String destination, String phase, int count) throws Exception {
		for (int i = 0; i < count; i++) {
			sendToAll(destination, phase + "-" + i);
		}
		this.producer.flush();
	}

	private void sendToAll(String destination, String name) {
		String prefix = destination.equals("returns") ? "returns-" : "";
		this.producer.send(new ProducerRecord<>(destination, name, prefix + "kafka-" + name));
		this.jms.convertAndSend(destination, prefix + "jms-" + name);
		this.rabbit.template().convertAndSend("", destination, prefix + "rabbit-" + name, (message) -> {
			message.getMessageProperties().setMessageId(UUID.randomUUID().toString());
			return message;
		});
		if (!name.equals(Warehouse.DAMAGED)) {
			List.of("kafka-", "jms-", "rabbit-").forEach((broker) -> this.sent.add(prefix + broker + name));
			if (destination.equals("deliveries")) {
				this.rabbit.template().convertAndSend("stream", "rabbit-" + name);
				this.sent.addAll(List.of("stream-kafka-" + name, "stream-rabbit-" + name));
			}
		}
	}

	private void awaitApplied() {
		Programs.await(this.sent.size() + " messages are applied", () -> {
			try {
				return counts().keySet().containsAll(this.sent);
			}
			catch (VrException ex) {
				return false;
			}
		});
	}

	private Map<String, Integer> counts() {
		return this.vr.query(new Warehouse.Counts());
	}

	private void awaitWaiting(int id) {
		for (String source : SOURCES) {
			Programs.await("the listener of the " + source + " waits",
					() -> log(id).lines().anyMatch((line) -> line.contains(source) && line.contains(WAITS)));
		}
	}

	private void start(int id, String release) throws IOException {
		Path log = this.directory.resolve("%02d-worker-%s.log".formatted(this.started.size(), id));
		this.workers[id] = Programs.java(log, WorkerApplication.class.getName(), "--spring.application.name=worker",
				"--spring.profiles.active=stream," + release, "--vr.timing.request-timeout=" + this.requestTimeout,
				"--vr.transport.trusted-network=true", "--vr.members=" + members(),
				"--vr.transport.port=" + (this.firstPort + id), "--vr.storage.mode=durable",
				"--vr.storage.directory=" + this.directory.resolve("data-" + id),
				"--spring.kafka.bootstrap-servers=" + this.kafka.address(), "--spring.kafka.consumer.group-id=workers",
				"--spring.kafka.consumer.auto-offset-reset=earliest", "--spring.artemis.mode=native",
				"--spring.artemis.broker-url=" + this.artemis.url(), "--spring.rabbitmq.port=" + this.rabbit.port(),
				"--spring.rabbitmq.publisher-confirm-type=correlated", "--spring.rabbitmq.publisher-returns=true");
		this.started.add(this.workers[id]);
	}

	private String members() {
		return IntStream.range(0, 3)
			.mapToObj((id) -> "localhost:" + (this.firstPort + id))
			.collect(Collectors.joining(","));
	}

	private void awaitReady(int id) {
		this.workers[id].awaitReady(Programs.TIMEOUT,
				() -> log(id).contains("status normal") && log(id).contains("Started WorkerApplication"));
	}

	private int primary() {
		String log = log(0);
		String marker = "primary is member ";
		return log.charAt(log.lastIndexOf(marker) + marker.length()) - '0';
	}

	private Duration stop(int id) throws InterruptedException {
		long startNanos = System.nanoTime();
		this.workers[id].stop(Duration.ofMinutes(2));
		return Duration.ofNanos(System.nanoTime() - startNanos);
	}

	private String log(int id) {
		return this.workers[id].readLog();
	}

	private String allLogs() {
		return this.started.stream().map(ChildProcess::readLog).collect(Collectors.joining());
	}

	private <T extends AutoCloseable> T closeLater(T resource) {
		this.resources.add(0, resource);
		return resource;
	}

	@AfterEach
	void close() throws Exception {
		this.started.forEach(ChildProcess::kill);
		for (AutoCloseable resource : this.resources) {
			resource.close();
		}
	}

	interface RemoteStock {

		@ReplicatedCommand("stock.receive-record")
		void receive(String partition, long offset, String article);

		@ReplicatedCommand("stock.receive-message")
		void receive(@IdempotencyKey String messageId, String article);

	}

	@EnableAutoConfiguration
	@ImportReplicatedServices(RemoteStock.class)
	static class Client {

	}

}
