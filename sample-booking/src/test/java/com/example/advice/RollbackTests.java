package com.example.advice;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import io.github.resilience4j.circuitbreaker.annotation.CircuitBreaker;
import io.github.resilience4j.spring6.circuitbreaker.configure.CircuitBreakerConfiguration;
import io.github.resilience4j.spring6.circuitbreaker.configure.CircuitBreakerConfigurationProperties;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.AfterReturning;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests that the changes of a failed handler are never committed, even if something
 * catches its exception, and that the advice of an aborted handler rolls back.
 */
class RollbackTests {

	private static final ApplicationContextRunner RUNNER = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, VrAutoConfiguration.class))
		.withPropertyValues("vr.timing.request-timeout=30s");

	private static final ApplicationContextRunner BANK = RUNNER.withPropertyValues("vr.limits.command-time=10s")
		.withUserConfiguration(Breakers.class, Aspects.class, Accounts.class, Fees.class, Payments.class, Events.class);

	@Test
	void fallbackAnswersAndOnlyItsOwnChangesAreCommitted() {
		BANK.run((context) -> {
			Accounts accounts = context.getBean(Accounts.class);
			assertThat(accounts.debitOrFallBack("a")).isEqualTo("declined at 0");
			assertThat(context.getBean(VrOperations.class).execute(new Charge("b"))).isEqualTo("waived");
			assertThat(accounts.all()).isEqualTo(Map.of("declined", 1L));
			assertThat(context.getBean(Events.class).seen.poll(1, TimeUnit.MINUTES)).isEqualTo("declined");
		});
	}

	@Test
	void adviceThatRetriesOrCatchesOtherAdviceCommitsNoFailedAttempt() {
		BANK.run((context) -> {
			Accounts accounts = context.getBean(Accounts.class);
			accounts.retried("a", new ArrayList<>(List.of("fails", "fails")));
			assertThat(accounts.vetoed("b")).isEqualTo("declined at 0");
			assertThat(accounts.all()).isEqualTo(Map.of("a", -100L, "declined", 1L));
		});
	}

	@Test
	void timerWhoseHandlerFallsBackRunsOnce() {
		BANK.run((context) -> {
			Payments payments = context.getBean(Payments.class);
			UUID timer = payments.scheduleCharge();
			Accounts accounts = context.getBean(Accounts.class);
			Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> !accounts.all().isEmpty());
			assertThat(accounts.all()).isEqualTo(Map.of("later", 1L));
			assertThat(payments.cancel(timer)).as("The timer still exists").isFalse();
		});
	}

	@Test
	void joinedCallWhoseChangesCannotBeDiscardedAloneFailsTheCommand() {
		BANK.run((context) -> {
			Payments payments = context.getBean(Payments.class);
			for (String call : List.of("fallback", "caught", "modified")) {
				assertThatThrownBy(() -> payments.creditAnd(call)).as(call)
					.hasMessageContaining("its exception was caught");
			}
			assertThat(context.getBean(Accounts.class).all()).isEmpty();
			payments.creditAnd("refused");
			assertThat(context.getBean(Accounts.class).all()).isEqualTo(Map.of("shop", 100L));
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "returns", "checked", "noRollbackFor" })
	void transactionOfAnAbortedHandlerRollsBack(String ending) {
		RUNNER.withPropertyValues("vr.limits.command-time=500ms", "vr.handlers.inline=false")
			.withUserConfiguration(Database.class, Ledger.class)
			.run((context) -> {
				Ledger ledger = context.getBean(Ledger.class);
				assertThatThrownBy(() -> ledger.book(ending)).hasMessageContaining("was aborted");
				ledger.unlockRow();
				assertThat(context.getBean(Outcomes.class).ends.poll(1, TimeUnit.MINUTES)).isEqualTo("rollback");
			});
	}

	@Test
	void proxyThatCannotBeChangedFailsTheStart() {
		for (boolean frozen : List.of(true, false)) {
			ProxyFactory factory = new ProxyFactory(new Fees(null, null));
			factory.setFrozen(frozen);
			factory.setOpaque(!frozen);
			RUNNER.withBean(Fees.class, () -> (Fees) factory.getProxy())
				.run((context) -> assertThat(context).getFailure().hasMessageContaining("frozen or opaque proxy"));
		}
	}

	@Test
	void timeoutSaysThatCallsFromOtherThreadsAreSeparateCommands() {
		RUNNER.withPropertyValues("vr.limits.command-time=200ms", "vr.handlers.inline=false")
			.withUserConfiguration(Accounts.class, Forking.class)
			.run((context) -> {
				assertThatThrownBy(context.getBean(Forking.class)::credit).hasMessageContaining("separate commands");
				Accounts accounts = context.getBean(Accounts.class);
				Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> accounts.all().containsKey("a"));
			});
	}

	record Charge(String account) implements Command<String> {
	}

	record Happened(String what) {
	}

	static class Accounts {

		private final ReplicatedMap<String, Long> balances;

		private final CommandContext context;

		Accounts(ReplicatedState state, CommandContext context) {
			this.balances = state.map("balances", String.class, Long.class);
			this.context = context;
		}

		@ReplicatedCommand("add")
		public long add(String account, long cents) {
			long balance = (this.balances.containsKey(account) ? this.balances.get(account) : 0) + cents;
			this.balances.put(account, balance);
			return balance;
		}

		@ReplicatedCommand("debit")
		public String debit(String account) {
			add(account, -100);
			this.context.publish(new Happened("debited"));
			throw new IllegalStateException("The gateway is down");
		}

		@ReplicatedCommand("refuse")
		public void refuse() {
			throw new IllegalStateException("Refused at " + all());
		}

		@ReplicatedCommand("modify")
		public void modify(List<String> history) {
			history.add("debited");
			refuse();
		}

		@ReplicatedCommand("debit-or-fall-back")
		@CircuitBreaker(name = "gateway", fallbackMethod = "decline")
		public String debitOrFallBack(String account) {
			return debit(account);
		}

		@ReplicatedCommand("vetoed")
		@CircuitBreaker(name = "gateway", fallbackMethod = "decline")
		public String vetoed(String account) {
			return "debited to " + add(account, -100);
		}

		String decline(String account, IllegalStateException ex) {
			add("declined", 1);
			this.context.publish(new Happened("declined"));
			return "declined at " + all().getOrDefault(account, 0L);
		}

		@ReplicatedCommand("retried")
		public void retried(String account, List<String> failures) {
			add(account, -100);
			if (!failures.isEmpty()) {
				throw new IllegalStateException(failures.remove(0));
			}
		}

		@ReplicatedQuery("all")
		public Map<String, Long> all() {
			Map<String, Long> all = new HashMap<>();
			Stream.of("a", "b", "shop", "declined", "later")
				.filter(this.balances::containsKey)
				.forEach((account) -> all.put(account, this.balances.get(account)));
			return all;
		}

	}

	/** Has a proxy only for its circuit breaker. */
	static class Fees {

		private final Accounts accounts;

		private final CommandContext context;

		Fees(Accounts accounts, CommandContext context) {
			this.accounts = accounts;
			this.context = context;
		}

		@ReplicatedCommand
		@CircuitBreaker(name = "gateway", fallbackMethod = "waive")
		public String charge(Charge command) {
			return this.accounts.add(command.account(), -100) + this.accounts.debit(command.account());
		}

		String waive(Charge command, IllegalStateException ex) {
			if (command.account().equals("a")) {
				this.accounts.add("later", 1);
			}
			return "waived";
		}

	}

	static class Payments {

		private final Accounts accounts;

		private final ReplicatedMap<String, History> histories;

		private final CommandContext context;

		Payments(Accounts accounts, ReplicatedState state, CommandContext context) {
			this.accounts = accounts;
			this.histories = state.map("histories", String.class, History.class);
			this.context = context;
		}

		@ReplicatedCommand("schedule")
		public UUID scheduleCharge() {
			return this.context.schedule(this.context.time(), new Charge("a"));
		}

		@ReplicatedCommand("cancel")
		public boolean cancel(UUID timer) {
			return this.context.cancel(timer);
		}

		@ReplicatedCommand("credit-and")
		public void creditAnd(String call) {
			this.accounts.add("shop", 100);
			switch (call) {
				case "fallback" -> this.accounts.debitOrFallBack("a");
				case "caught" -> assertThatThrownBy(() -> this.accounts.debit("a"));
				case "refused" -> assertThatThrownBy(this.accounts::refuse);
				default -> {
					History history = new History(new ArrayList<>());
					this.histories.put("a", history);
					assertThatThrownBy(() -> this.accounts.modify(history.lines()));
				}
			}
		}

	}

	static class Forking {

		private final Accounts accounts;

		Forking(Accounts accounts) {
			this.accounts = accounts;
		}

		@ReplicatedCommand("fork")
		public void credit() {
			CompletableFuture.runAsync(() -> this.accounts.add("a", 1)).join();
		}

	}

	record History(List<String> lines) {
	}

	static class Events {

		private final BlockingQueue<String> seen = new LinkedBlockingQueue<>();

		@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
		void on(Happened event) {
			this.seen.add(event.what());
		}

	}

	@Aspect
	static class Aspects {

		@Around("execution(* com.example.advice.RollbackTests.Accounts.retried(..))")
		Object retry(ProceedingJoinPoint call) throws Throwable {
			try {
				return call.proceed();
			}
			catch (IllegalStateException ex) {
				return retry(call);
			}
		}

		@AfterReturning("execution(* com.example.advice.RollbackTests.Accounts.vetoed(..))")
		void veto() {
			throw new IllegalStateException("The result is not allowed");
		}

	}

	@Configuration(proxyBeanMethods = false)
	@Import({ CircuitBreakerConfigurationProperties.class, CircuitBreakerConfiguration.class })
	static class Breakers {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableTransactionManagement
	@Import(Outcomes.class)
	static class Database {

		@Bean
		EmbeddedDatabase dataSource() {
			return new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2).generateUniqueName(true).build();
		}

		@Bean
		JdbcTransactionManager transactionManager(EmbeddedDatabase database, Outcomes outcomes) throws SQLException {
			JdbcTransactionManager transactionManager = new JdbcTransactionManager(database);
			transactionManager.addListener(outcomes);
			// The first connection must not count towards the time limit
			database.getConnection().close();
			return transactionManager;
		}

	}

	static class Ledger {

		private final Semaphore row = new Semaphore(0);

		/** Waits as a JDBC driver does, which ignores interrupts. */
		@ReplicatedCommand("book")
		@Transactional(noRollbackFor = IllegalStateException.class)
		public void book(String ending) throws InterruptedException {
			this.row.acquireUninterruptibly();
			if (Thread.interrupted() && ending.equals("checked")) {
				throw new InterruptedException();
			}
			Assert.state(ending.equals("returns"), "The row is overdrawn");
		}

		public void unlockRow() {
			this.row.release();
		}

	}

	static class Outcomes implements TransactionExecutionListener {

		private final BlockingQueue<String> ends = new LinkedBlockingQueue<>();

		@Override
		public void beforeCommit(TransactionExecution transaction) {
			this.ends.add("commit");
		}

		@Override
		public void beforeRollback(TransactionExecution transaction) {
			this.ends.add("rollback");
		}

	}

}
