package com.example.advice;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.test.EmbeddedVrCluster;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.annotation.Observed;
import io.micrometer.observation.aop.ObservedAspect;
import org.junit.jupiter.api.Test;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.security.autoconfigure.SecurityAutoConfiguration;
import org.springframework.boot.security.autoconfigure.UserDetailsServiceAutoConfiguration;
import org.springframework.boot.security.autoconfigure.actuate.web.servlet.ManagementWebSecurityAutoConfiguration;
import org.springframework.boot.security.autoconfigure.web.servlet.SecurityFilterAutoConfiguration;
import org.springframework.boot.security.autoconfigure.web.servlet.ServletWebSecurityAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests that {@link Observed @Observed} and {@link Transactional @Transactional} on a
 * handler run once, on the primary. Each replica has a database of its own.
 */
class HandlerAdviceTests {

	@Test
	void adviceRunsOnceWhereTheHandlerRuns() {
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(LedgerApplication.class)
			// A busy build machine must not cause a failover or a timeout
			.property("vr.timing.view-change-timeout", "3s")
			.property("vr.timing.request-timeout", "30s")
			.property("vr.limits.command-time", "10s")
			.build()) {
			cluster.start();
			int primary = cluster.primary();
			Ledger atBackup = cluster.replica(cluster.backup()).getBean(Ledger.class);

			atBackup.book(5);
			assertThatIllegalArgumentException().isThrownBy(() -> atBackup.book(-1));

			for (int member : cluster.runningMembers()) {
				int calls = (member == primary) ? 2 : 0;
				ApplicationContext beans = cluster.replica(member);
				assertThat(beans.getBean(MeterRegistry.class)
					.find("ledger.book")
					.timers()
					.stream()
					.mapToLong(Timer::count)
					.sum()).as("observations on member %d", member).isEqualTo(calls);
				assertThat(beans.getBean(Transactions.class).begun).as("transactions on member %d", member)
					.hasValue(calls);
				assertThat(beans.getBean(JdbcClient.class).sql("select cents from entries").query(Long.class).list())
					.isEqualTo((member == primary) ? List.of(5L) : List.of());
			}
		}
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration(exclude = { SecurityAutoConfiguration.class, ServletWebSecurityAutoConfiguration.class,
			SecurityFilterAutoConfiguration.class, ManagementWebSecurityAutoConfiguration.class,
			UserDetailsServiceAutoConfiguration.class })
	@EnableTransactionManagement
	@Import({ Ledger.class, Transactions.class })
	static class LedgerApplication {

		@Bean
		ObservedAspect observedAspect(ObservationRegistry registry) {
			return new ObservedAspect(registry);
		}

		@Bean
		EmbeddedDatabase database() {
			return new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2).generateUniqueName(true).build();
		}

		@Bean
		JdbcClient jdbcClient(DataSource database) {
			JdbcClient jdbc = JdbcClient.create(database);
			jdbc.sql("create table entries (cents bigint)").update();
			return jdbc;
		}

		@Bean
		JdbcTransactionManager transactionManager(DataSource database, Transactions transactions) {
			JdbcTransactionManager transactionManager = new JdbcTransactionManager(database);
			transactionManager.addListener(transactions);
			return transactionManager;
		}

	}

	static class Ledger {

		private final JdbcClient jdbc;

		Ledger(JdbcClient jdbc) {
			this.jdbc = jdbc;
		}

		@ReplicatedCommand("ledger.book")
		@Observed(name = "ledger.book")
		@Transactional
		public void book(long cents) throws IllegalArgumentException {
			this.jdbc.sql("insert into entries values (?)").param(cents).update();
			if (cents < 0) {
				throw new IllegalArgumentException("The amount is negative");
			}
		}

	}

	static class Transactions implements TransactionExecutionListener {

		private final AtomicInteger begun = new AtomicInteger();

		@Override
		public void beforeBegin(TransactionExecution transaction) {
			this.begun.incrementAndGet();
		}

	}

}
