package com.example.reads;

import java.time.Duration;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.Query;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.VrOperations;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.util.TestSocketUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Runs the examples in {@code docs/guide/reads.md} in a group of three.
 */
@Timeout(120)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReadsTests {

	private static final ThreadLocal<String> CALLER = new InheritableThreadLocal<>();

	private static final EmbeddedVrCluster cluster = EmbeddedVrCluster.of(ReadsApplication.class, Reporter.class)
		.property("vr.application.level", 4)
		.property("vr.timing.request-timeout", "30s")
		.timeout(Duration.ofSeconds(90))
		.build();

	@BeforeAll
	static void start() {
		CALLER.set("starter");
		try {
			cluster.start();
		}
		finally {
			CALLER.remove();
		}
	}

	@AfterAll
	static void close() {
		cluster.close();
	}

	@Test
	@Order(1)
	void firstCommandSeesTheLevelOfTheFounders() {
		assertThat(vr(1).execute(new ReportLevel())).isEqualTo(4);
	}

	@Test
	void readAtAnyReplicaSeesTheCommandsBeforeIt() {
		for (int count = 1; count <= 30; count++) {
			String token = cluster.replica(count % 3).getBean(StockController.class).set("book", count);
			int reader = count / 3 % 3;
			assertThat(cluster.replica(reader).getBean(StockController.class).total(token)).isEqualTo(count);
			assertThat(stock((reader + 1) % 3).countOf("book")).isEqualTo(count);
			assertThat(stock((reader + 2) % 3).total(ReadOptions.lease())).isEqualTo(count);
		}
	}

	@Test
	void readRunsOnTheCallersThread() {
		for (int member = 0; member < 3; member++) {
			assertThat(vr(member).<Thread>read(Thread::currentThread)).isSameAs(Thread.currentThread());
		}
	}

	@Test
	void queryHandlerNeverSeesTheCallersThreadLocals() {
		CALLER.set("caller");
		try {
			for (int i = 0; i < 1500; i++) {
				ReadOptions options = (i % 5 == 0) ? ReadOptions.linearizable() : ReadOptions.stale();
				assertThat(vr(i % 2).query(new ReportCaller(), options)).isNull();
			}
		}
		finally {
			CALLER.remove();
		}
	}

	@Test
	void queryMethodJoinsARead() {
		Reporter reporter = cluster.replica(1).getBean(Reporter.class);
		assertThat(reporter.thread()).startsWith("vr-");
		assertThat(vr(1).read(reporter::thread)).isEqualTo(Thread.currentThread().getName());
	}

	/**
	 * A standby has no vote, so the primary confirms its reads with a quorum.
	 */
	@Test
	@Tag("slow")
	@Tag("thorough")
	void standbyReadsItsOwnState() {
		int port = TestSocketUtils.findAvailableTcpPort();
		try (ConfigurableApplicationContext member = run(port, "--vr.members=localhost:" + port);
				ConfigurableApplicationContext standby = run(TestSocketUtils.findAvailableTcpPort(),
						"--vr.join=localhost:" + port)) {
			Stock stock = standby.getBean(Stock.class);
			Awaitility.await()
				.atMost(Duration.ofSeconds(60))
				.ignoreException(ReplicaUnavailableException.class)
				.until(() -> stock.total(ReadOptions.stale()) == 0);
			for (int count = 1; count <= 5; count++) {
				member.getBean(VrOperations.class).execute(new SetStock("book", count));
				assertThat(stock.countOf("book")).isEqualTo(count);
			}
		}
	}

	@Test
	@Order(Integer.MAX_VALUE)
	void staleReadNeedsNoQuorumButARunningReplica() {
		vr(0).execute(new SetStock("book", 7));
		Stock stock = stock(0);
		assertThat(stock.countOf("book")).isEqualTo(7);
		cluster.kill(1);
		cluster.kill(2);
		assertThat(stock.total(ReadOptions.stale())).isEqualTo(7);
		cluster.kill(0);
		assertThatExceptionOfType(ReplicaUnavailableException.class).isThrownBy(() -> stock.total(ReadOptions.stale()));
	}

	private static ConfigurableApplicationContext run(int port, String group) {
		return SpringApplication.run(ReadsApplication.class, "--server.port=" + port, "--vr.address=localhost:" + port,
				group, "--vr.drain.timeout=0", "--vr.transport.trusted-network=true");
	}

	private static VrOperations vr(int member) {
		return cluster.replica(member).getBean(VrOperations.class);
	}

	private static Stock stock(int member) {
		return cluster.replica(member).getBean(Stock.class);
	}

	record ReportLevel() implements Command<Integer> {

	}

	record ReportCaller() implements Query<String> {

	}

	static class Reporter {

		@ReplicatedCommand
		int level(ReportLevel command, CommandContext context) {
			return context.level();
		}

		@ReplicatedQuery
		String caller(ReportCaller query) {
			return CALLER.get();
		}

		@ReplicatedQuery("reporter.thread")
		public String thread() {
			return Thread.currentThread().getName();
		}

	}

}
