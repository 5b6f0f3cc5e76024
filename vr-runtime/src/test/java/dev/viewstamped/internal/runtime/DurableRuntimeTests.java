package dev.viewstamped.internal.runtime;

import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.viewstamped.GroupCondition;
import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.node.RepairResult;
import dev.viewstamped.internal.protocol.client.ClientOptions;
import dev.viewstamped.internal.protocol.message.GroupFound;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.replica.Checkpointing;
import dev.viewstamped.internal.protocol.replica.options.ReplicaLimits;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateMachine;
import dev.viewstamped.internal.storage.DurableOptions;
import dev.viewstamped.internal.storage.FileDirectory;
import dev.viewstamped.internal.storage.StorageDirectory;
import dev.viewstamped.internal.storage.StorageException;
import dev.viewstamped.internal.thread.GroupThreads;
import dev.viewstamped.internal.transport.SharedSecret;
import dev.viewstamped.internal.transport.TransportSettings;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.test.util.ReflectionTestUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@Timeout(60)
@ExtendWith(OutputCaptureExtension.class)
class DurableRuntimeTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(20);

	@TempDir
	private Path path;

	private final GroupThreads threads = new GroupThreads();

	private volatile Runnable onFatalError = () -> {
	};

	private final AtomicBoolean broken = new AtomicBoolean();

	private final AtomicBoolean failsNextRead = new AtomicBoolean();

	@Test
	void restartedReplicaRecoversItsState(CapturedOutput output) throws Exception {
		try (ReplicaRuntime runtime = runtime()) {
			runtime.start();
			assertThat(submit(runtime, "a")).isEqualTo("a");
			assertThat(submit(runtime, "b")).isEqualTo("ab");
			Awaitility.await()
				.atMost(TIMEOUT)
				.until(() -> Objects.requireNonNull(runtime.report().storage()).syncCount() > 0);
		}
		try (ReplicaRuntime runtime = runtime()) {
			runtime.start();
			assertThat(submit(runtime, "c")).isEqualTo("abc");
			Awaitility.await().atMost(TIMEOUT).until(() -> replica(runtime).status() == Status.NORMAL);
			assertThat(replica(runtime).membership().formedGroup()).isFalse();
			assertThat(replica(runtime).view()).isPositive();
		}
		assertThat(output).contains("keeps its state on disk in " + this.path)
			.containsOnlyOnce("Formed a new, empty group");
	}

	@Test
	void gracefulStopWritesACheckpointAfterALongJournal() throws Exception {
		try (ReplicaRuntime runtime = runtime()) {
			runtime.start();
			for (int i = 0; i < 9; i++) {
				submit(runtime, " ".repeat(1_000_000));
			}
			assertThat(this.path).isDirectoryNotContaining("glob:**/checkpoint-*");
		}
		assertThat(this.path).isDirectoryContaining("glob:**/checkpoint-*");
	}

	@Test
	void diskFailureStopsReplicaPermanently() throws Exception {
		try (ReplicaRuntime runtime = runtime()) {
			AtomicBoolean fatalError = new AtomicBoolean();
			this.onFatalError = () -> fatalError.set(true);
			runtime.start();
			assertThat(submit(runtime, "a")).isEqualTo("a");
			this.broken.set(true);
			runtime.client().submit("b".getBytes(StandardCharsets.UTF_8), TIMEOUT);
			Awaitility.await().atMost(TIMEOUT).until(() -> replica(runtime).status() == Status.STOPPED);
			GroupCondition condition = Objects.requireNonNull(runtime.report().condition());
			assertThat(condition.code()).isEqualTo(Code.STORAGE_ERROR);
			assertThat(condition.message()).contains(this.path.toString()).contains("No space left");
			Awaitility.await().atMost(TIMEOUT).until(() -> !runtime.isRunning());
			assertThat(fatalError).as("only a restart brings it back").isTrue();
			RepairResult result = runtime.repair();
			assertThat(result.started()).isFalse();
			assertThat(result.message()).startsWith("Member 0 stopped with condition 'storage-error'");
		}
		this.broken.set(false);
		try (ReplicaRuntime runtime = runtime()) {
			runtime.start();
			assertThat(submit(runtime, "c")).startsWith("a").endsWith("c");
		}
	}

	@Test
	void readErrorFailsTheStartAndLosesNothing() throws Exception {
		try (ReplicaRuntime runtime = runtime()) {
			runtime.start();
			submit(runtime, "a");
		}
		try (ReplicaRuntime runtime = runtime()) {
			this.failsNextRead.set(true);
			assertThatExceptionOfType(StorageException.class).isThrownBy(runtime::start)
				.withMessageContaining("cannot be read")
				.withMessageContaining("Input/output error");
		}
		try (ReplicaRuntime runtime = runtime()) {
			runtime.start();
			assertThat(submit(runtime, "b")).isEqualTo("ab");
		}
	}

	@Test
	void directoryIsLockedBeforeStartAndUnlockedOnClose() {
		try (ReplicaRuntime runtime = runtime()) {
			assertThat(runtime.report().storage()).isNotNull();

			assertThatExceptionOfType(StorageException.class).isThrownBy(this::runtime)
				.withMessageContaining("is in use by another replica");
		}
		Awaitility.await().atMost(TIMEOUT).until(() -> ReplicaRuntimeTests.scheduledTasks(this.threads) == 0);
		runtime().close();
	}

	/**
	 * A new incarnation restarts its storage sequence, so a stale notification would make
	 * it acknowledge data that is not yet on disk.
	 */
	@Test
	void newIncarnationIgnoresStorageEventsOfPreviousOne() throws Exception {
		try (ReplicaRuntime runtime = runtime()) {
			runtime.start();
			for (int i = 0; i < 50; i++) {
				submit(runtime, "a");
			}
			EventLoop loop = (EventLoop) get(runtime, "loop");
			ReplicaLoop handler = (ReplicaLoop) get(loop, "handler");
			@SuppressWarnings("unchecked")
			Mailbox mailbox = (Mailbox) get(runtime, "mailbox");
			Object before = durability(handler);
			long stored = (long) get(before, "storedSequence");
			CountDownLatch done = new CountDownLatch(1);
			Object[] found = new Object[2];
			mailbox.put((LoopEvent.ForNode) (node) -> {
				node.stop(new Condition.LogMismatch(0, 1));
				node.proceed();
				// A late notification from the disk
				mailbox.put(new LoopEvent.Stored(stored));
				node.repair();
				UUID client = (UUID) get(get(node, "repair"), "client");
				node.onReply(0, new GroupFound(client,
						new GroupLocation(client, Membership.first(node.report().configuration()), 0), true, 0));
				node.proceed();
				mailbox.put((LoopEvent.ForReplica) (next) -> {
					found[0] = durability(handler);
					found[1] = get(found[0], "storedSequence");
					done.countDown();
				});
			});
			assertThat(done.await(20, TimeUnit.SECONDS)).isTrue();
			assertThat(stored).isPositive();
			assertThat(found[0]).isNotSameAs(before);
			assertThat(found[1]).as("state stored on the disk of the new incarnation").isEqualTo(0L);
		}
	}

	private static Object durability(ReplicaLoop handler) {
		return get(get(get(get(handler, "running"), "replica"), "state"), "durability");
	}

	private static Object get(Object target, String name) {
		return Objects.requireNonNull(ReflectionTestUtils.getField(target, name));
	}

	private static ReplicaReport replica(ReplicaRuntime runtime) {
		return Objects.requireNonNull(runtime.report().replica());
	}

	private static String submit(ReplicaRuntime runtime, String text) throws Exception {
		Reply reply = runtime.client().submit(text.getBytes(StandardCharsets.UTF_8), TIMEOUT).get(20, TimeUnit.SECONDS);
		return new String(reply.result(), StandardCharsets.UTF_8);
	}

	private ReplicaRuntime runtime() {
		UUID processId = UUID.randomUUID();
		Configuration configuration = new Configuration(0, List.of(new Member(0, "localhost:8080")));
		Duration timeout = Duration.ofSeconds(30);
		ReplicaOptions options = new ReplicaOptions(0, processId, configuration, true,
				new ReplicaTiming(TimeUnit.MILLISECONDS.toNanos(100), timeout.toNanos(), false),
				new ReplicaLimits(1000, 100, 1 << 19, 1000, 10, 1 << 24, timeout.toNanos(), 1 << 20, 2_000_000_000),
				Checkpointing.never());
		ClientOptions client = new ClientOptions(1000, 1000, 1 << 20, timeout.toNanos(), timeout.toNanos(),
				timeout.toNanos());
		TransportSettings transport = new TransportSettings("test", 0, processId, 1, new SharedSecret(null),
				new SharedSecret(null), null, 1 << 20, 1 << 20, timeout);
		StateMachine service = new Appender();
		StorageSettings opener = new StorageSettings("test",
				() -> new FragileDirectory(FileDirectory.open(this.path), this.broken, this.failsNextRead),
				DurableOptions.defaults(), () -> null);
		return new ReplicaRuntime(
				new RuntimeSettings(options, client, transport, () -> List.of(URI.create("ws://localhost:8080/vr")),
						opener, null, null),
				service, new CallAllowance(1 << 24, 8192), new SystemTime(Clock.systemUTC()), new SecureRandom(),
				this.threads, () -> this.onFatalError.run());
	}

	/**
	 * A directory that can simulate a full disk, and a read error.
	 */
	private record FragileDirectory(StorageDirectory delegate, AtomicBoolean broken,
			AtomicBoolean failsNextRead) implements StorageDirectory {

		@Override
		public String location() {
			return this.delegate.location();
		}

		@Override
		public List<String> list() throws IOException {
			return this.delegate.list();
		}

		@Override
		public long size(String name) throws IOException {
			return this.delegate.size(name);
		}

		@Override
		public void read(String name, long position, ByteBuffer into) throws IOException {
			if (this.failsNextRead.getAndSet(false)) {
				throw new IOException("Input/output error");
			}
			this.delegate.read(name, position, into);
		}

		@Override
		public void write(String name, long position, ByteBuffer from) throws IOException {
			if (this.broken.get()) {
				throw new IOException("No space left on device");
			}
			this.delegate.write(name, position, from);
		}

		@Override
		public void sync(String name) throws IOException {
			this.delegate.sync(name);
		}

		@Override
		public void trim(String name, long size) throws IOException {
			this.delegate.trim(name, size);
		}

		@Override
		public void rename(String from, String to) throws IOException {
			this.delegate.rename(from, to);
		}

		@Override
		public void moveInto(String subdirectory, List<String> names) throws IOException {
			this.delegate.moveInto(subdirectory, names);
		}

		@Override
		public void delete(String name) throws IOException {
			this.delegate.delete(name);
		}

		@Override
		public void syncDirectory() throws IOException {
			this.delegate.syncDirectory();
		}

		@Override
		public void close() {
			this.delegate.close();
		}

	}

	/**
	 * Appends each command to a string, without its padding.
	 */
	private static class Appender implements StateMachine {

		private final StringBuilder text = new StringBuilder();

		@Override
		public byte[] apply(Viewstamp viewstamp, long timestampNanos, byte[] command) {
			this.text.append(new String(command, StandardCharsets.UTF_8).strip());
			return this.text.toString().getBytes(StandardCharsets.UTF_8);
		}

		@Override
		public HandlerResult answer(byte[] query, long sinceOpNumber) {
			return HandlerResult.of(this.text.toString().getBytes(StandardCharsets.UTF_8));
		}

		@Override
		public Snapshot snapshot() {
			return Snapshot.EMPTY;
		}

		@Override
		public void restore(long opNumber, Snapshot snapshot) {
			// No test restarts from a checkpoint, so this is the empty state of a new
			// incarnation
			this.text.setLength(0);
		}

	}

}
