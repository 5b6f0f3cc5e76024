package com.example.database;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import javax.sql.DataSource;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.autoconfigure.VrDiscovery;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests the guide for an application with a database.
 */
@Tag("slow")
@Timeout(180)
@Tag("thorough")
class BesideDatabaseTests {

	private static final String READINESS = "management.endpoint.health.group.readiness.include";

	private static final Duration PATIENCE = Duration.ofMinutes(1);

	@Test
	void commandSurvivesARollbackUnlessItIsSentAfterTheCommit() {
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Application.class).size(1).build()) {
			cluster.start();
			ApplicationContext context = cluster.replica(0);
			Sales sales = context.getBean(Sales.class);
			new TransactionTemplate(context.getBean(JdbcTransactionManager.class)).executeWithoutResult((status) -> {
				sales.count("direct");
				context.getBean(Checkout.class).order("rolled back");
				status.setRollbackOnly();
			});
			assertThat(sales.total()).isOne();
			context.getBean(Checkout.class).order("committed");
			assertThat(sales.total()).isEqualTo(2);
		}
	}

	@Test
	void firstInstanceWithTheStarterBecomesReady() {
		try (ConfigurableApplicationContext first = SpringApplication.run(Application.class, "--server.port=0",
				"--vr.members=localhost:1,localhost:2,localhost:3", "--vr.member-id=2",
				"--vr.transport.trusted-network=true", "--" + READINESS + "=readinessState")) {
			await().atMost(PATIENCE).until(() -> isReady(first));
		}
	}

	/** The closed port may belong to a member that listens on another one. */
	@Test
	void instanceIsNotReadyWhileADiscoveredAddressRefusesConnections() {
		List<String> addresses = new CopyOnWriteArrayList<>(List.of("127.0.0.1:1"));
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
			.initializers((it) -> it.getBeanFactory().registerSingleton("discovery", (VrDiscovery) () -> addresses))
			.run("--server.port=0", "--vr.transport.trusted-network=true", "--vr.discovery.min-instances=1",
					"--" + READINESS + "=readinessState")) {
			addresses.add("127.0.0.1:" + context.getEnvironment().getProperty("local.server.port"));
			await().atMost(PATIENCE)
				.untilAsserted(() -> assertThat(context.getBean(GroupMonitor.class).status().condition()).asString()
					.contains("Waiting for 127.0.0.1:1 ")
					.doesNotContain("not asked yet", "is starting", "its own address"));
			assertThat(isReady(context)).isFalse();
			addresses.remove(0);
			await().atMost(PATIENCE).until(() -> isReady(context));
		}
	}

	@Test
	void survivorStaysReadyAndFailsFastButANewInstanceWaitsForTheState() {
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Application.class)
			.property(READINESS, "readinessState")
			.property("management.health.vr.enabled", false)
			.build()) {
			cluster.start();
			ApplicationContext survivor = cluster.replica(0);
			Sales sales = survivor.getBean(Sales.class);
			sales.count("first");
			cluster.kill(1);
			cluster.kill(2);
			cluster.restart(1);
			awaitFastFailure(cluster.replica(1).getBean(Sales.class)::total);
			awaitFastFailure(() -> sales.count("second"));
			assertThat(isReady(survivor)).isTrue();
			assertThat(isReady(cluster.replica(1))).isFalse();
			assertThat(survivor.getBean(VrOperations.class).read(ReadOptions.stale(), sales::total)).isOne();
		}
	}

	private static void awaitFastFailure(Runnable call) {
		await().atMost(PATIENCE)
			.untilAsserted(() -> assertThatExceptionOfType(ReplicaUnavailableException.class).isThrownBy(call::run)
				.withMessageContaining("has been unavailable for"));
	}

	private static boolean isReady(ApplicationContext context) {
		return MockMvcTester.from((WebApplicationContext) context)
			.get()
			.uri("/actuator/health/readiness")
			.exchange()
			.getResponse()
			.getStatus() == 200;
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableTransactionManagement
	@Import({ Checkout.class, Sales.class })
	static class Application {

		private final DataSource database = new DriverManagerDataSource(
				"jdbc:h2:mem:;INIT=create table orders (id varchar primary key)");

		@Bean
		JdbcClient jdbcClient() {
			return JdbcClient.create(this.database);
		}

		@Bean
		JdbcTransactionManager transactionManager() {
			return new JdbcTransactionManager(this.database);
		}

	}

}
