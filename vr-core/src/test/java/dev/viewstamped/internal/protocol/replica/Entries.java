package dev.viewstamped.internal.protocol.replica;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.options.ReplicaLimits;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import dev.viewstamped.internal.protocol.replica.session.SessionLimits;

/**
 * Factory methods for entries of view 0 whose timestamp equals their op-number, and the
 * limits of the tests that use them.
 */
public final class Entries {

	public static final int WINDOW = 4;

	public static final int MAX_SESSIONS = 2;

	public static final int MAX_REPLY_BYTES = 10;

	public static final int MIN_IDLE_NANOS = 5;

	public static final int MAX_COMMAND_BYTES = 12;

	public static final int MAX_IN_FLIGHT = 6;

	private Entries() {
	}

	public static ReplicaOptions options(int memberId) {
		return options(memberId, false);
	}

	public static ReplicaOptions options(int memberId, boolean leases) {
		List<Member> members = List.of(new Member(0, "a"), new Member(1, "b"), new Member(2, "c"));
		return new ReplicaOptions(memberId, new UUID(0, memberId), new Configuration(0, members), true,
				new ReplicaTiming(10, 100, leases), new ReplicaLimits(MAX_IN_FLIGHT, 100, 1 << 16, WINDOW, MAX_SESSIONS,
						MAX_REPLY_BYTES, MIN_IDLE_NANOS, MAX_COMMAND_BYTES, 2_000_000_000),
				Checkpointing.never());
	}

	public static Entry register(long opNumber, UUID client) {
		return new Entry(0, 0, opNumber, opNumber, Operation.REGISTER, client, 0, 0, 0,
				new SessionLimits(MAX_SESSIONS, MAX_COMMAND_BYTES, MAX_REPLY_BYTES, MIN_IDLE_NANOS).encode());
	}

	public static Entry command(long opNumber, UUID client, long session, long requestNumber, long acknowledged,
			String payload) {
		return new Entry(0, 0, opNumber, opNumber, Operation.COMMAND, client, session, requestNumber, acknowledged,
				bytes(payload));
	}

	public static Entry acknowledge(long opNumber, UUID client, long session, long acknowledged) {
		return new Entry(0, 0, opNumber, opNumber, Operation.ACKNOWLEDGE, client, session, 0, acknowledged,
				new byte[0]);
	}

	/**
	 * Create an entry for which only the viewstamp matters.
	 */
	public static Entry inView(long view, long opNumber) {
		return new Entry(0, view, opNumber, opNumber, Operation.COMMAND, new UUID(0, 1), 1, opNumber, 0, new byte[8]);
	}

	public static byte[] bytes(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

	public static String text(byte[] bytes) {
		return new String(bytes, StandardCharsets.UTF_8);
	}

}
