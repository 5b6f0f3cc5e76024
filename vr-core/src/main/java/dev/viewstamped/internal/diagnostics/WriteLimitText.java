package dev.viewstamped.internal.diagnostics;

import dev.viewstamped.internal.protocol.replica.report.WriteLimit;

/**
 * Explains why writes are held back, and what to do about it.
 */
public final class WriteLimitText {

	private WriteLimitText() {
	}

	public static String of(WriteLimit limit) {
		return of("Member " + limit.memberId(), limit.cause());
	}

	static String of(String subject, WriteLimit.Cause cause) {
		return subject + " " + switch (cause) {
			case REPLICATION ->
				"acknowledges entries more slowly than they are written, and the quorum needs it. Check that it runs, and check its network, CPU and disk";
			case DISK ->
				"waits for its disk, and the quorum needs it. Check the latency and the free space of its vr.storage.directory";
			case CHECKPOINT -> "has a full log until its checkpoint is finished. Give it more CPU, or a larger heap";
			case APPLY -> "applies entries more slowly than they are committed. Give it more CPU";
			case SWEEP ->
				"waits while it moves old pages of the state to its temporary disk. Give it a faster java.io.tmpdir with free space, or a larger heap for the same state";
			case CATCH_UP ->
				"is fetching the state, and cannot catch up with writes at full speed. Wait, or give it a faster network or more CPU";
		};
	}

}
