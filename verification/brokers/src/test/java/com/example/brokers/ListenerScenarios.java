package com.example.brokers;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import dev.viewstamped.Command;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.spi.HandlerRefusal;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * What a listener of any broker does while its command is refused. A subclass supplies a
 * listener that passes each message to {@link Script}, and an error handler that records
 * failures there.
 */
@TestInstance(Lifecycle.PER_CLASS)
abstract class ListenerScenarios {

	ConfigurableApplicationContext context;

	Script script;

	VrOperations vr;

	abstract void send(String message) throws Exception;

	/**
	 * Stop the container, and return when its listener has returned.
	 */
	abstract void stopListener();

	abstract void startListener();

	abstract void stopBroker() throws Exception;

	void start(Class<?> listener, String... properties) {
		this.context = new SpringApplicationBuilder(Application.class, listener).properties(properties).run();
		this.script = this.context.getBean(Script.class);
		this.vr = this.context.getBean(VrOperations.class);
		jdbc().execute("create table messages (message varchar(100))");
	}

	@BeforeEach
	void reset() {
		this.script.reset();
		jdbc().execute("delete from messages");
	}

	@AfterAll
	void stopAll() throws Exception {
		this.context.close();
		stopBroker();
	}

	@Test
	void callWaitsWhereItIs() throws Exception {
		this.script.listener = (message) -> {
			this.vr.execute(new Apply("before " + message));
			this.script.refusals.set(4);
			this.vr.execute(new Apply(message));
		};
		deliver("a");
		assertThat(this.script.applied).containsExactly("before a", "a");
		assertThat(this.script.invocations).hasValue(1);
	}

	@Test
	void otherThreadFailsAtOnceWhileMeterShowsTheWaitingListener() throws Exception {
		this.script.refusals.set(Integer.MAX_VALUE);
		send("a");
		Programs.await("the listener waits", () -> waiting() == 1);
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(() -> this.vr.execute(new Apply("b")));
		this.script.refusals.set(0);
		awaitApplied("a");
		Programs.await("the listener has finished", () -> waiting() == 0);
	}

	@Test
	void failureOfFutureInvokesListenerAgain() throws Exception {
		this.script.refusals.set(3);
		this.script.listener = (message) -> this.vr.submit(new Apply(message)).join();
		deliver("a");
		assertThat(this.script.invocations).hasValue(4);
	}

	@Test
	void transactionIsRolledBackBeforeTheWait() throws Exception {
		this.script.refusals.set(3);
		this.script.listener = this::applyInTransaction;
		deliver("a");
		assertThat(this.script.invocations).hasValue(4);
		assertThat(rows()).containsExactly("a");
	}

	@Test
	void messageIsRetriedIfItsRolledBackTransactionFailsSilently() throws Exception {
		this.script.refusals.set(2);
		this.script.listener = (message) -> ignoringRefusal(() -> applyInTransaction(message));
		deliver("a");
		assertThat(rows()).containsExactly("a");
	}

	@Test
	void transactionThatCommitsWithoutItsCommandIsNotRepeated() throws Exception {
		this.script.refusals.set(1);
		this.script.listener = (message) -> inTransaction(message,
				() -> ignoringRefusal(() -> this.vr.execute(new Apply(message))));
		send("optional");
		deliver("a");
		assertThat(rows()).containsExactly("optional", "a");
	}

	@Test
	void commandAfterCommitWaitsWhereItIs() throws Exception {
		this.script.refusals.set(3);
		this.script.listener = (message) -> inTransaction(message,
				() -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

					@Override
					public void afterCompletion(int status) {
						ListenerScenarios.this.vr.execute(new Apply(message));
					}

				}));
		deliver("a");
		assertThat(rows()).containsExactly("a");
	}

	@Test
	void commandInAfterCommitRepeatsTheTransactionOnlyOnce() throws Exception {
		this.script.refusals.set(4);
		this.script.listener = (message) -> inTransaction(message,
				() -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

					@Override
					public void afterCommit() {
						ListenerScenarios.this.vr.execute(new Apply(message));
					}

				}));
		deliver("a");
		assertThat(rows()).containsExactly("a", "a");
	}

	@Test
	void stopEndsTheWaitAndKeepsTheMessage() throws Exception {
		stopWhileWaiting();
	}

	@Test
	void stopKeepsTheMessageOfListenerThatCatchesEverything() throws Exception {
		this.script.listener = (message) -> ignoringRefusal(() -> this.vr.execute(new Apply(message)));
		stopWhileWaiting();
	}

	private void stopWhileWaiting() throws Exception {
		this.script.refusals.set(Integer.MAX_VALUE);
		send("a");
		send("b");
		Programs.await("the listener waits", () -> waiting() == 1);
		stopListener();
		Programs.await("the wait has ended", () -> waiting() == 0);
		this.script.refusals.set(0);
		startListener();
		deliver("c");
		assertThat(this.script.applied).containsExactly("a", "b", "c");
	}

	@Test
	void exceptionOfHandlerReachesErrorHandler() throws Exception {
		send("invalid");
		send("a");
		Programs.await("the error handler has the message, and the next one is applied",
				() -> !this.script.failed.isEmpty() && this.script.applied.contains("a"));
		assertThat(this.script.applied).containsExactly("a");
	}

	/**
	 * Send a message, and wait until its listener has returned.
	 */
	void deliver(String message) throws Exception {
		send(message);
		awaitApplied(message);
	}

	void awaitApplied(String message) {
		Programs.await("'" + message + "' is applied or has failed",
				() -> (this.script.applied.contains(message) && this.script.running.get() == 0)
						|| !this.script.failed.isEmpty());
		assertThat(this.script.failed).as("failures that reached the error handler").isEmpty();
	}

	private void applyInTransaction(String message) {
		inTransaction(message, () -> this.vr.execute(new Apply(message)));
	}

	private void inTransaction(String message, Runnable work) {
		this.context.getBean(TransactionTemplate.class).executeWithoutResult((status) -> {
			jdbc().update("insert into messages values (?)", message);
			work.run();
		});
	}

	private void ignoringRefusal(Runnable work) {
		try {
			work.run();
		}
		catch (CommandRejectedException ex) {
			assertThat(ex.isRetryable()).isTrue();
		}
	}

	private List<String> rows() {
		return jdbc().queryForList("select message from messages", String.class);
	}

	private JdbcTemplate jdbc() {
		return this.context.getBean(JdbcTemplate.class);
	}

	double waiting() {
		return this.context.getBean(MeterRegistry.class).get("vr.listeners.waiting").gauge().value();
	}

	record Apply(String message) implements Command<Void> {
	}

	/**
	 * The behaviour of the listener and the handler in one test, and what they have seen.
	 */
	static class Script {

		final AtomicInteger refusals = new AtomicInteger();

		final AtomicInteger invocations = new AtomicInteger();

		final AtomicInteger running = new AtomicInteger();

		final List<String> applied = new CopyOnWriteArrayList<>();

		final List<Throwable> failed = new CopyOnWriteArrayList<>();

		private final VrOperations vr;

		volatile Consumer<String> listener;

		Script(VrOperations vr) {
			this.vr = vr;
		}

		void reset() {
			this.refusals.set(0);
			this.invocations.set(0);
			this.applied.clear();
			this.failed.clear();
			this.listener = (message) -> this.vr.execute(new Apply(message));
		}

		void on(String message) {
			this.invocations.incrementAndGet();
			this.running.incrementAndGet();
			try {
				this.listener.accept(message);
			}
			finally {
				this.running.decrementAndGet();
			}
		}

	}

	static class Handler {

		private final Script script;

		Handler(Script script) {
			this.script = script;
		}

		@ReplicatedCommand("apply")
		void apply(Apply command) {
			if (this.script.refusals.getAndUpdate((left) -> Math.max(0, left - 1)) > 0) {
				throw new HandlerRefusal("The test refuses the command", CommandRejectedException.Reason.BUSY);
			}
			if (command.message().equals("invalid")) {
				throw new IllegalArgumentException("The message is invalid");
			}
			this.script.applied.add(command.message());
		}

	}

	@EnableAutoConfiguration
	@Import({ Script.class, Handler.class })
	static class Application {

	}

}
