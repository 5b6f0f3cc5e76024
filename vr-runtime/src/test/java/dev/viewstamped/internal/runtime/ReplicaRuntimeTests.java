package dev.viewstamped.internal.runtime;

import java.net.URI;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import dev.viewstamped.GroupCondition;
import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.internal.node.RepairResult;
import dev.viewstamped.internal.protocol.client.ClientOptions;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.Checkpointing;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.options.ReplicaLimits;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.state.StateMachine;
import dev.viewstamped.internal.status.NodeReport;
import dev.viewstamped.internal.thread.GroupThreads;
import dev.viewstamped.internal.transport.SharedSecret;
import dev.viewstamped.internal.transport.TransportSettings;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static dev.viewstamped.internal.runtime.Appender.bytes;
import static dev.viewstamped.internal.runtime.Appender.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

@Tag("slow")
@Timeout(60)
@ExtendWith(OutputCaptureExtension.class)
class ReplicaRuntimeTests {

	private static final byte[] QUERY = new byte[0];

	private static final Duration TIMEOUT = Duration.ofSeconds(20);

	private final Appender service = new Appender();

	private volatile Runnable onFatalError = () -> {
	};

	private final ReplicaRuntime runtime = runtime(this.service, new GroupThreads());

	@AfterEach
	void stop() {
		this.runtime.stop(TIMEOUT);
	}

	@Test
	void reportBeforeStartIsRecovering() {
		NodeReport report = this.runtime.report();
		assertThat(report.group()).isEqualTo("test");
		assertThat(replica(report).status()).isEqualTo(Status.RECOVERING);
		assertThat(report.condition()).isNotNull();
	}

	@Test
	void groupOfOneExecutesCommandsInOrder(CapturedOutput output) throws Exception {
		this.runtime.start();
		CompletableFuture<Reply> last = CompletableFuture.failedFuture(new IllegalStateException());
		for (int i = 0; i < 500; i++) {
			last = this.runtime.client().submit(bytes(i + ","), TIMEOUT);
		}
		Reply reply = last.get(20, TimeUnit.SECONDS);
		StringBuilder expected = new StringBuilder();
		for (int i = 0; i < 500; i++) {
			expected.append(i).append(',');
		}
		assertThat(text(reply.result())).isEqualTo(expected.toString());
		QueryReply read = this.runtime.client()
			.query(QUERY, Consistency.LINEARIZABLE, 0, TIMEOUT)
			.get(20, TimeUnit.SECONDS);
		assertThat(text(read.result())).isEqualTo(expected.toString());
		Awaitility.await().atMost(TIMEOUT).until(() -> replica(this.runtime.report()).commitNumber() >= 500);
		ReplicaReport replica = replica(this.runtime.report());
		assertThat(replica.status()).isEqualTo(Status.NORMAL);
		assertThat(replica.role()).isEqualTo(Role.PRIMARY);
		assertThat(replica.groupId()).isNotEqualTo(Header.NO_GROUP);
		assertThat(this.runtime.report().condition()).isNull();
		assertThat(output).contains("Formed a new, empty group").contains("keeps its state in memory only");
	}

	@Test
	void futuresCompleteOnClientThreads() throws Exception {
		this.service.hold();
		this.runtime.start();
		CompletableFuture<String> thread = this.runtime.client()
			.submit(bytes("a"), TIMEOUT)
			.thenApply((reply) -> Thread.currentThread().getName());
		this.service.release();
		assertThat(thread.get(20, TimeUnit.SECONDS)).startsWith("vr-client-");
	}

	@Test
	void continuationMayWaitForAnotherCall() throws Exception {
		this.service.hold();
		this.runtime.start();
		CompletableFuture<String> both = this.runtime.client()
			.submit(bytes("a"), TIMEOUT)
			.thenApply((reply) -> text(this.runtime.client().submit(bytes("b"), TIMEOUT).join().result()));
		this.service.release();
		assertThat(both.get(20, TimeUnit.SECONDS)).isEqualTo("ab");
	}

	@Test
	void queriesAreAnsweredUntilTheReplicaStops() {
		this.runtime.start();
		write("a");
		assertThat(read(Consistency.STALE)).isEqualTo("a");
		this.runtime.stop(TIMEOUT);
		assertThat(this.runtime.client().query(QUERY, Consistency.STALE, 0, TIMEOUT)).failsWithin(TIMEOUT)
			.withThrowableOfType(ExecutionException.class)
			.withCauseInstanceOf(ReplicaUnavailableException.class);
	}

	@Test
	void secondClientHasASessionOfItsOwn() {
		this.runtime.start();
		Reply first = this.runtime.client().submit(bytes("a"), TIMEOUT).join();
		Reply second = this.runtime.secondClient().waiting().submit(bytes("b"), TIMEOUT).join();
		assertThat(text(second.result())).isEqualTo("ab");
		assertThat(second.client()).isNotEqualTo(first.client());
	}

	@Test
	void commandsAreAppliedOnTheLoop() {
		this.runtime.start();
		this.runtime.client().waiting().submit(bytes(""), TIMEOUT).join();
		assertThat(this.service.executor).returns("vr-loop", Thread::getName);
	}

	@ParameterizedTest
	@EnumSource(names = { "STALE", "LINEARIZABLE" })
	void everyCallerReadsItsOwnWrites(Consistency consistency) {
		this.runtime.start();
		List<CompletableFuture<Boolean>> callers = Stream.of("a", "b", "c")
			.map((letter) -> CompletableFuture.supplyAsync(() -> readsItsWrites(letter, consistency)))
			.toList();
		assertThat(callers).allSatisfy((caller) -> assertThat(caller).succeedsWithin(TIMEOUT).isEqualTo(true));
	}

	private boolean readsItsWrites(String letter, Consistency consistency) {
		for (int i = 1; i <= 500; i++) {
			write(letter);
			if (read(consistency).chars().filter((character) -> character == letter.charAt(0)).count() != i) {
				return false;
			}
		}
		return true;
	}

	private void write(String text) {
		this.runtime.client().submit(bytes(text), TIMEOUT).join();
	}

	private String read(Consistency consistency) {
		return text(this.runtime.client().waiting().query(QUERY, consistency, 0, TIMEOUT).join().result());
	}

	@Test
	void serviceErrorStopsTheReplica(CapturedOutput output) {
		AtomicBoolean fatalError = new AtomicBoolean();
		this.onFatalError = () -> fatalError.set(true);
		this.runtime.start();
		CompletableFuture<Reply> reply = this.runtime.client().submit(bytes("error"), TIMEOUT);
		Awaitility.await().atMost(TIMEOUT).until(() -> replica(this.runtime.report()).status() == Status.STOPPED);
		assertThat(this.runtime.report().condition()).isNotNull()
			.extracting(GroupCondition::code)
			.isEqualTo(Code.HANDLER_ERROR);
		assertThatExceptionOfType(ExecutionException.class).isThrownBy(() -> reply.get(20, TimeUnit.SECONDS));
		Awaitility.await().atMost(TIMEOUT).until(() -> !this.runtime.isRunning());
		assertThat(fatalError).as("a restart fixes it").isTrue();
		assertThat(this.runtime.client().submit(bytes("a"), TIMEOUT)).failsWithin(TIMEOUT)
			.withThrowableOfType(ExecutionException.class)
			.withCauseInstanceOf(ReplicaUnavailableException.class);
		assertThat(output).contains("AssertionError: broken").contains("at dev.viewstamped");
	}

	@Test
	void listenerThatFailsLeavesNoCallPending() {
		this.onFatalError = () -> {
			throw new IllegalStateException("The listener is broken");
		};
		this.runtime.start();
		assertThat(this.runtime.client().submit(bytes("error"), Duration.ofHours(1))).failsWithin(TIMEOUT)
			.withThrowableOfType(ExecutionException.class);
	}

	@Test
	void stopFailsPendingAndSubsequentCalls() {
		this.service.hold();
		this.runtime.start();
		CompletableFuture<Reply> running = this.runtime.client().submit(bytes("a"), Duration.ofHours(1));
		Awaitility.await().atMost(TIMEOUT).until(this.service::isHeld);
		CompletableFuture<Reply> waiting = this.runtime.client().submit(bytes("b"), Duration.ofHours(1));
		CompletableFuture<QueryReply> reading = this.runtime.client()
			.query(QUERY, Consistency.LINEARIZABLE, 0, Duration.ofHours(1));
		Thread stopper = new Thread(() -> this.runtime.stop(TIMEOUT));
		stopper.start();
		Awaitility.await().atMost(TIMEOUT).until(() -> stopper.getState() == Thread.State.TIMED_WAITING);
		this.service.release();
		assertThat(waiting).failsWithin(TIMEOUT)
			.withThrowableOfType(ExecutionException.class)
			.withCauseInstanceOf(ReplicaUnavailableException.class);
		Awaitility.await().atMost(TIMEOUT).until(() -> running.isDone() && reading.isDone());
		assertThat(this.runtime.isRunning()).isFalse();
		assertThat(this.runtime.client().submit(bytes("c"), TIMEOUT)).failsWithin(TIMEOUT);
	}

	@Test
	void repairOfHealthyReplicaIsRefused() {
		this.runtime.start();
		Awaitility.await().atMost(TIMEOUT).until(() -> replica(this.runtime.report()).status() == Status.NORMAL);
		RepairResult result = this.runtime.repair();
		assertThat(result.started()).isFalse();
		assertThat(result.message()).isEqualTo("Member 0 has not stopped, so there is nothing to repair");
	}

	@Test
	void repairAfterServiceErrorIsRefused() {
		this.runtime.start();
		this.runtime.client().submit(bytes("error"), TIMEOUT);
		Awaitility.await().atMost(TIMEOUT).until(() -> replica(this.runtime.report()).status() == Status.STOPPED);
		RepairResult result = this.runtime.repair();
		assertThat(result.started()).isFalse();
		assertThat(result.message()).startsWith("Member 0 stopped with condition 'handler-error'")
			.containsIgnoringCase("restart the application");
	}

	@Test
	void startAfterStopIsRefused() {
		this.runtime.start();
		this.runtime.stop(TIMEOUT);
		assertThatIllegalStateException().isThrownBy(this.runtime::start).withMessageContaining("start a new one");
	}

	@Test
	void closeWithoutAStartLeavesNoScheduledTask() {
		try (GroupThreads threads = new GroupThreads()) {
			ReplicaRuntime replica = runtime(this.service, threads);
			Awaitility.await().atMost(TIMEOUT).until(() -> scheduledTasks(threads) == 1);
			replica.close();
			Awaitility.await().atMost(TIMEOUT).until(() -> scheduledTasks(threads) == 0);
		}
	}

	@Test
	void ignoredMessagesAreLoggedWithReasonAtTraceLevel(CapturedOutput output) {
		LoggingSystem logging = LoggingSystem.get(getClass().getClassLoader());
		logging.setLogLevel("dev.viewstamped.internal.protocol.replica", LogLevel.TRACE);
		try {
			Replica replica = new Replica(options(), new ReplicaNetwork(this.runtime.transport()),
					new SystemTime(Clock.systemUTC()), new SecureRandom(), this.service, Checkpointing.directExecutor(),
					Storage.NONE);
			replica.start();
			replica.onMessage(new PrepareOk(new Header(new UUID(1, 2), 3, 4, 0, 0), 1));
		}
		finally {
			logging.setLogLevel("dev.viewstamped.internal.protocol.replica", null);
		}
		assertThat(output)
			.contains("Ignored PrepareOk from member 0 in epoch 3, view 4: its sender has this member's own ID");
	}

	static int scheduledTasks(GroupThreads threads) {
		return ((ScheduledThreadPoolExecutor) threads.scheduler()).getQueue().size();
	}

	private static ReplicaReport replica(NodeReport report) {
		return Objects.requireNonNull(report.replica());
	}

	private static ReplicaOptions options() {
		Configuration configuration = new Configuration(0, List.of(new Member(0, "localhost:8080")));
		return new ReplicaOptions(0, UUID.randomUUID(), configuration, true,
				new ReplicaTiming(TimeUnit.MILLISECONDS.toNanos(100), TIMEOUT.toNanos(), false),
				new ReplicaLimits(1000, 100, 1 << 19, 1000, 10, 1 << 24, TIMEOUT.toNanos(), 1 << 20, 2_000_000_000),
				Checkpointing.never());
	}

	private ReplicaRuntime runtime(StateMachine service, GroupThreads threads) {
		SecureRandom random = new SecureRandom();
		Duration timeout = Duration.ofSeconds(30);
		ReplicaOptions options = options();
		ClientOptions client = new ClientOptions(1000, 1000, 1 << 20, timeout.toNanos(), timeout.toNanos(),
				timeout.toNanos());
		TransportSettings transport = new TransportSettings("test", 0, options.start().processId(), 1,
				new SharedSecret(null), new SharedSecret(null), null, 1 << 20, 1 << 20, timeout);
		return new ReplicaRuntime(
				new RuntimeSettings(options, client, transport, () -> List.of(URI.create("ws://localhost:8080/vr")),
						null, null, null),
				service, new CallAllowance(1 << 24, 8192), new SystemTime(Clock.systemUTC()), random, threads,
				() -> this.onFatalError.run());
	}

}
