package dev.viewstamped.internal.protocol.replica;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.GetPages;
import dev.viewstamped.internal.protocol.message.NewPages;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.QuotaSource;
import dev.viewstamped.internal.protocol.replica.options.CheckpointOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaLimits;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import dev.viewstamped.internal.protocol.replica.report.CheckpointReport;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A test group that takes frequent checkpoints and runs without the simulator. Messages
 * and background work take one tick, and messages that the test filters out are lost.
 */
public final class CheckpointedGroup extends TickedProcesses {

	public static final int INTERVAL_OPS = 20;

	private static final int RETAINED_ENTRIES = 10;

	private static final UUID CLIENT = new UUID(7, 7);

	private final int size;

	private final CheckpointOptions checkpoints;

	private long session;

	private long requestNumber;

	public CheckpointedGroup(int size, int maxPageBytes) {
		this(size, maxPageBytes, 1 << 20, Long.MAX_VALUE);
	}

	public CheckpointedGroup(int size, int maxPageBytes, long retainedBytes, long maxLogBytes) {
		super(5 * TICK_NANOS, true);
		this.size = size;
		this.checkpoints = new CheckpointOptions(INTERVAL_OPS, Long.MAX_VALUE, 0, RETAINED_ENTRIES, retainedBytes,
				maxLogBytes, maxPageBytes, Long.MAX_VALUE, Long.MAX_VALUE);

	}

	/**
	 * Start all members and bootstrap the group.
	 */
	public CheckpointedGroup bootstrapped() {
		for (int member = 0; member < this.size; member++) {
			start(member);
		}
		runUntil(() -> isNormal(0) && isNormal(1) && isNormal(this.size - 1));
		sendAndAwait(new Request(new UUID(0, 0), CLIENT, 0, 0, 0, 1, Operation.REGISTER, new byte[0]));
		Reply registered = latest(Reply.class);
		this.session = (registered != null) ? registered.viewstamp().opNumber() : 0;
		return this;
	}

	public void start(int member) {
		start(member, Long.MAX_VALUE, Long.MAX_VALUE);
	}

	/** Start a member whose heap determines its quota, and the state that it can load. */
	public void start(int member, long quotaBytes, long loadableBytes) {
		List<Member> members = IntStream.range(0, this.size).mapToObj((id) -> new Member(id, "address-" + id)).toList();
		start(member,
				new ReplicaOptions(member, new UUID(0, nextProcessNumber()), new Configuration(0, members), true,
						new ReplicaTiming(TIMEOUT_NANOS / 10, TIMEOUT_NANOS, false),
						new ReplicaLimits(64, 10, 1 << 16, 16, 8, 1 << 16, 0, 1 << 16, 2_000_000_000, quotaBytes,
								QuotaSource.Reason.HEAP,
								(bytes) -> (bytes > loadableBytes) ? Optional.of("Too small") : Optional.empty()),
						this.checkpoints));
	}

	/**
	 * Execute commands sequentially.
	 * @param count the number of commands
	 * @param keys the number of keys that the commands cycle through
	 */
	public void write(int count, int keys) {
		for (int i = 0; i < count; i++) {
			submitWrite(i, keys);
			runUntil(this::hasReply);
		}
	}

	/**
	 * Send a command to the primary without waiting for the reply.
	 */
	void submitWrite(int i, int keys) {
		this.requestNumber++;
		String command = "k" + (i % keys) + "=" + "x".repeat(100) + this.requestNumber;
		send(new Request(report(primary()).groupId(), CLIENT, this.session, this.requestNumber, this.requestNumber - 1,
				1, Operation.COMMAND, command.getBytes(StandardCharsets.UTF_8)));
	}

	private void sendAndAwait(Request request) {
		send(request);
		runUntil(this::hasReply);
	}

	private void send(Request request) {
		clearReplies();
		send(primary(), request);
	}

	private boolean hasReply() {
		Reply reply = latest(Reply.class);
		return reply != null && reply.requestNumber() == this.requestNumber;
	}

	/**
	 * Return whether a member has normal status and has applied every entry that the
	 * primary has committed.
	 */
	@Override
	public boolean hasCaughtUp(int member) {
		return isNormal(member) && report(member).appliedNumber() == report(primary()).commitNumber();
	}

	public void assertSameState(int member, int other) {
		assertThat(service(member).contents()).isEqualTo(service(other).contents());
	}

	/**
	 * Return the latest checkpoint of a member. The member must not have changed views.
	 */
	public CheckpointId latestCheckpoint(int member) {
		CheckpointReport report = report(member).statistics().checkpoints();
		return new CheckpointId(new Viewstamp(0, report(member).view(), report.opNumber()),
				Objects.requireNonNull(report.digest(), "no checkpoint"));
	}

	/**
	 * Return the number of page bytes that were delivered to a member.
	 */
	public long pageBytesTo(int member) {
		return this.delivered.stream()
			.filter((sent) -> sent.to() == member && sent.message() instanceof NewPages)
			.mapToLong((sent) -> ((NewPages) sent.message()).bytes())
			.sum();
	}

	/**
	 * Return the members from which pages were requested.
	 */
	public List<Integer> sources() {
		return this.delivered.stream()
			.filter((sent) -> sent.message() instanceof GetPages)
			.map(Sent::to)
			.distinct()
			.toList();
	}

}
