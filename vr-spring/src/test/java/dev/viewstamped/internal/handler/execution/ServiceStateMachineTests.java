package dev.viewstamped.internal.handler.execution;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.handler.HandlerKind;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link ServiceStateMachine}.
 */
@ExtendWith(OutputCaptureExtension.class)
class ServiceStateMachineTests {

	private final Store store = new Store();

	private long nowNanos;

	private long nanosPerClockRead = 1;

	private final ServiceReplica replica = new ServiceReplica(this.store::with,
			() -> this.nowNanos += this.nanosPerClockRead);

	private long opNumber;

	@Test
	void commandIsResolvedBySimpleClassName() {
		PayloadMapper mapper = new PayloadMapper();
		byte[] payload = mapper.encode("Put", mapper.typeOf(HandlerKind.COMMAND, Put.class), new Put("a", "1"));
		assertThat(this.replica.service().calls().hasCommandHandler(payload)).isTrue();
		this.replica.apply(1, this.replica.execute(1, payload));
		assertThat(this.replica.query(new All())).isEqualTo(Map.of("a", "1"));
	}

	@Test
	void resultMayBeVoid() {
		assertThat(execute(new Put("a", "1"))).isNull();
	}

	@Test
	void contextDescribesCurrentCall() {
		assertThat(execute(new Describe())).isEqualTo("1 1970-01-01T00:00:00.000001Z 3");
	}

	@Test
	void exceptionIsLoggedWithHandlerMethod(CapturedOutput output) {
		assertFails(new Fail("checked"), "io", "");
		assertThat(output).containsOnlyOnce("The command 'Fail' failed in " + Store.class.getName() + ".fail(Fail)")
			.contains("WARN")
			.containsPattern("at .*ServiceStateMachineTests\\$Store\\.fail");
	}

	@Test
	void resultThatCannotBeWrittenFailsTheCommand() {
		assertFails(new Fail("unwritable"), "unwritable-result",
				"The result of the command 'Fail' cannot be "
						+ "written as JSON: it contains itself or is nested more than 500 levels deep. "
						+ "Refer to objects by their IDs");
		assertThat(this.replica.query(new All())).isEqualTo(Map.of());
	}

	@Test
	void oversizedAllocationFailsOnlyItsCommand() {
		assertFails(new Fail("allocation"), "out-of-memory", "The command 'Fail' ran out of memory");
		assertThat(this.replica.fatalErrors).hasValue(0);
	}

	@Test
	void exhaustedMemoryInCommandIsReportedAsFatalError() {

		assertFails(new Fail("memory"), "out-of-memory", "The command 'Fail' ran out of memory");
		assertThat(this.replica.fatalErrors).hasValue(1);
	}

	@Test
	void commandThatChangesTooMuchFails() {
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> execute(new Fill(17)))
			.withMessageContaining("it changed 18 entries")
			.satisfies((ex) -> assertThat(ex.getCode()).isEqualTo("changes-too-large"));
		assertThat(this.replica.query(new All())).isEqualTo(Map.of());
	}

	@Test
	void commandThatCannotBeReadFails() {
		byte[] payload = this.replica.payload(new Put("a", "1"));
		payload[payload.length - 1] = 'x';
		assertThat(this.replica.service().calls().hasCommandHandler(payload)).isTrue();
		byte[] reply = this.replica.apply(1, this.replica.execute(1, payload));
		assertThatExceptionOfType(CommandFailedException.class)
			.isThrownBy(() -> this.replica.decode(new Put("a", "1"), reply))
			.withMessageContaining("The command 'store.put' cannot be read: Put cannot be read from JSON")
			.satisfies((ex) -> assertThat(ex.getCode()).isEqualTo("unreadable-command"));
	}

	@Test
	void unknownCommandIsNotKnown() {
		assertThat(this.replica.service().calls().hasCommandHandler(new byte[] { 0, 0, 2, 'n', 'o', '{', '}' }))
			.isFalse();
		assertThat(this.replica.service().calls().hasCommandHandler(new byte[0])).isFalse();
	}

	@Test
	void unknownQueryReturnsFailureResult() {
		byte[] result = this.replica.read(new byte[] { 0, 0, 2, 'n', 'o', '{', '}' });
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> this.replica.decode(new All(), result))
			.withMessage("No @ReplicatedQuery method of the replica handles the query 'no'");
	}

	@Test
	void queryThatModifiesStateFails(CapturedOutput output) {
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> this.replica.query(new Meddle("a")))
			.satisfies((ex) -> assertThat(ex.getCode()).isEqualTo("illegal-state"));
		assertThat(output).containsOnlyOnce("The query 'Meddle' failed in ");
	}

	@Test
	void isHandlingInsideHandlerOfThisThreadOnly() {
		assertThat(this.replica.service().isHandling()).isFalse();
		assertThat(execute(new AskHandling())).isEqualTo(List.of(true, false));
		assertThat(this.replica.service().isHandling()).isFalse();
	}

	@Test
	void mapsRefuseOtherThreads() {
		assertThatIllegalStateException().isThrownBy(() -> this.store.entries().get("a"))
			.withMessageContaining("is not running one");
		assertThatIllegalStateException().isThrownBy(() -> this.store.entries().put("a", "1"))
			.withMessageContaining("is not running one")
			.withMessageContaining("a call on 'this' bypasses the proxy")
			.withMessageContaining("send the record with VrOperations");
	}

	@Test
	void firstCallSealsTheMaps() {
		this.replica.query(new All());
		assertThatIllegalStateException().isThrownBy(() -> this.replica.maps().map("late", String.class, String.class));
	}

	@Test
	void commandsRunOffEventLoopUntilKnownToBeQuick() {
		assertThat(answer(new Put("a", "1"), false).work()).isNotNull();
		learnThatPutIsQuick();
		assertThat(answer(new Put("a", "1"), false).work()).isNull();
		assertThat(answer(new Put("a", "1"), true).work()).as("sent again").isNotNull();
		this.nanosPerClockRead = 10_000_000;
		execute(new Put("a", "1"));
		assertThat(answer(new Put("a", "1"), false).work()).as("after a single slow call").isNull();
		assertThat(answer(new Put("a", "1"), false).work()).isNotNull();
	}

	@Test
	void onlyAbortedCommandIsBannedFromEventLoop() {
		learnThatPutIsQuick();
		this.store.duringPut = () -> {
			throw new TimeoutException();
		};
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> execute(new Put("a", "1")))
			.satisfies((ex) -> assertThat(ex.getCode()).isEqualTo("timeout"));
		assertThat(answer(new Put("a", "1"), false).work()).as("after an exception with the same code").isNull();
		answer(new Put("a", "1"), true);
		byte[] aborted = this.replica.service().abort();
		this.replica.service().appended(++this.opNumber, aborted);
		this.replica.apply(this.opNumber, aborted);
		assertThat(answer(new Put("a", "1"), false).work()).as("after an abort").isNotNull();
	}

	@Test
	void quickCommandLeavesEventLoopWhileTheGroupCannotFailOver() {
		learnThatPutIsQuick();
		List<Boolean> onLoop = new ArrayList<>();
		this.store.duringPut = () -> {
			this.replica.service().watchdog().interrupt();
			onLoop.add(Thread.interrupted());
		};
		execute(new Put("a", "1"));
		this.replica.mayBlockLoop = false;
		execute(new Put("a", "1"));
		assertThat(onLoop).containsExactly(true, false);
	}

	private void learnThatPutIsQuick() {
		for (int i = 0; i < 100; i++) {
			execute(new Put("a", "1"));
		}
	}

	@Test
	void slowCommandIsNamedInTheLog(CapturedOutput output) {
		this.nanosPerClockRead = 200_000_000;
		execute(new Put("a", "1"));
		assertThat(output).contains("The command 'store.put' took 200 ms");
	}

	@Test
	void abortedCommandIsInterruptedAndLosesStateAccess(CapturedOutput output) throws Exception {
		HandlerResult answer = answer(new Wait("a"), false);
		Thread thread = new Thread(new FutureTask<>(Objects.requireNonNull(answer.work())::get));
		thread.start();
		this.store.waits.await();
		byte[] payload = this.replica.service().abort();
		this.replica.service().appended(1, payload);
		thread.join();
		assertThatExceptionOfType(CommandFailedException.class)
			.isThrownBy(() -> this.replica.decode(new Wait("a"), this.replica.apply(1, payload)))
			.satisfies((ex) -> assertThat(ex.getCode()).isEqualTo("timeout"));
		assertThat(output).contains("Interrupting the command 'Wait' in ").containsPattern("at .*Store\\.await");
		assertThat(this.store.refused).hasMessageContaining("was aborted");
		assertThat(this.replica.query(new All())).isEqualTo(Map.of());
	}

	/**
	 * The watchdog thread wakes up only once after a pause, regardless of its length.
	 */
	@Test
	void commandOnEventLoopIsInterruptedOnlyAfterAllWatchdogChecks() {
		List<Integer> interruptedAt = new ArrayList<>();

		learnThatPutIsQuick();
		this.store.duringPut = () -> {
			for (int check = 0; check <= 40; check++) {
				this.replica.service().watchdog().watch();
				if (Thread.interrupted()) {
					interruptedAt.add(check);
				}
			}
		};
		execute(new Put("a", "1"));
		assertThat(interruptedAt).containsExactly(20, 40);
		assertThat(this.replica.fatalErrors).hasValue(0);
	}

	private HandlerResult answer(Command<?> command, boolean repeated) {
		return this.replica.service()
			.execute(ServiceReplica.invocation(this.opNumber + 1, repeated), this.replica.payload(command));
	}

	private <R> @Nullable R execute(Command<R> command) {
		this.opNumber++;
		return this.replica.decode(command,
				this.replica.apply(this.opNumber, this.replica.execute(this.opNumber, command)));
	}

	private void assertFails(Command<?> command, String code, String message) {
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> execute(command))
			.withMessage("The command 'Fail' failed on member 0 (code %s)%s", code,
					message.isEmpty() ? "" : ": " + message)
			.satisfies((ex) -> assertThat(ex.getCode()).isEqualTo(code));
	}

	record Put(String key, String value) implements Command<Void> {

	}

	record Describe() implements Command<String> {

	}

	record Fail(String how) implements Command<List<Object>> {

	}

	record Fill(int megabytes) implements Command<Void> {

	}

	record Wait(String key) implements Command<Void> {

	}

	record AskHandling() implements Command<List<Boolean>> {

	}

	record Meddle(String key) implements Query<String> {

	}

	record All() implements Query<Map<String, String>> {

	}

	@SuppressWarnings("serial")
	static class TimeoutException extends RuntimeException {

	}

	static class Store {

		private final CountDownLatch waits = new CountDownLatch(1);

		private final CountDownLatch never = new CountDownLatch(1);

		private @Nullable ReplicatedMap<String, String> entries;

		private @Nullable Throwable refused;

		private Runnable duringPut = () -> {
		};

		private Object with(ReplicatedState state) {
			this.entries = state.map("entries", String.class, String.class);
			return this;
		}

		private ReplicatedMap<String, String> entries() {
			return Objects.requireNonNull(this.entries);
		}

		@ReplicatedCommand("store.put")
		void put(Put command) {
			this.duringPut.run();
			entries().put(command.key(), command.value());
		}

		@ReplicatedCommand
		String describe(Describe command, CommandContext context) {
			return context.opNumber() + " " + context.time() + " " + context.level();
		}

		@ReplicatedCommand
		List<Object> fail(Fail command) throws Exception {
			entries().put("a", "changed");
			switch (command.how()) {
				case "checked" -> throw new IOException();
				case "memory" -> throw new OutOfMemoryError("Metaspace");
				case "allocation" -> throw new OutOfMemoryError("Java heap space");
				default -> {
					List<Object> itself = new ArrayList<>();
					itself.add(itself);
					return itself;
				}
			}
		}

		@ReplicatedCommand
		void fill(Fill command) {
			for (int i = 0; i < command.megabytes(); i++) {
				entries().put("k" + i, "x".repeat(1 << 20));
			}
		}

		@ReplicatedCommand("Wait")
		void await(Wait command) {
			entries().put(command.key(), "before");
			this.waits.countDown();
			try {
				this.never.await();
			}
			catch (InterruptedException ex) {
				try {
					entries().put(command.key(), "after");
				}
				catch (IllegalStateException refusal) {
					this.refused = refusal;
				}
			}
		}

		@ReplicatedCommand
		List<Boolean> askHandling(AskHandling command) throws InterruptedException {
			boolean[] elsewhere = { true };
			Thread thread = new Thread(() -> elsewhere[0] = isRefusedHere());
			thread.start();
			thread.join();
			return List.of(!isRefusedHere(), !elsewhere[0]);
		}

		private boolean isRefusedHere() {
			try {
				entries().size();
				return false;
			}
			catch (IllegalStateException ex) {
				return true;
			}
		}

		@ReplicatedQuery
		String meddle(Meddle query) {
			entries().put(query.key(), "meddled");
			return "meddled";
		}

		@ReplicatedQuery
		Map<String, String> all(All query) {
			return entries().entries().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
		}

	}

}
