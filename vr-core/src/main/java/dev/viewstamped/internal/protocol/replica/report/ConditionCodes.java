package dev.viewstamped.internal.protocol.replica.report;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

import dev.viewstamped.GroupCondition.Code;

/**
 * The code that operators see for each kind of {@link Condition} that does not carry its
 * own.
 */
final class ConditionCodes {

	private static final Map<Class<?>, Code> CODES = new HashMap<>();

	static {
		assign(Code.NO_QUORUM, Condition.NoQuorum.class, Condition.NoPrimary.class, Condition.PrimaryUnreachable.class);
		assign(Code.RECOVERING, Condition.Recovering.class, Condition.Joining.class, Condition.GroupFull.class);
		assign(Code.STATE_TRANSFER, Condition.EnteringEpoch.class, Condition.Standby.class);
		assign(Code.STATE_LOST, Condition.StateLost.class, Condition.CannotRecover.class,
				Condition.BootstrapRefused.class, Condition.RestoreBlocked.class);
		assign(Code.UNDER_REPLICATED, Condition.UnderReplicated.class);
		assign(Code.MISSING_ENTRIES, Condition.MissingEntries.class);
		assign(Code.MEMBER_MISMATCH, Condition.SeveralWitnesses.class, Condition.OtherKind.class,
				Condition.OtherMembers.class, Condition.HeapTooSmall.class);
		assign(Code.RETIRED, Condition.Retired.class, Condition.NotAMember.class);
		assign(Code.SUPERSEDED, Condition.Superseded.class);
		assign(Code.GROUP_MISMATCH, Condition.OtherGroup.class, Condition.Succeeded.class, Condition.Yielded.class,
				Condition.Fenced.class);
		assign(Code.GROUP_REPLACED, Condition.GroupReplaced.class);
		assign(Code.DIVERGED, Condition.DigestMismatch.class, Condition.LogMismatch.class);
		assign(Code.OUTDATED, Condition.Outdated.class);
		assign(Code.STORAGE_ERROR, Condition.DiskFailed.class);
		assign(Code.BACKPRESSURE, Condition.AwaitingMemory.class);
		assign(Code.SLOW_DISK, Condition.SlowDisk.class);
		assign(Code.SLOW_PROCESS, Condition.SlowProcess.class);
		assign(Code.STUCK_LOOP, Condition.StuckLoop.class);
		assign(Code.FILES_LOST, Condition.FilesLost.class);
		assign(Code.HANDLER_ERROR, Condition.Failed.class);
	}

	private ConditionCodes() {
	}

	private static void assign(Code code, Class<?>... kinds) {
		for (Class<?> kind : kinds) {
			CODES.put(kind, code);
		}
	}

	static Code of(Class<?> kind) {
		return Objects.requireNonNull(CODES.get(kind), kind::getName);
	}

}
