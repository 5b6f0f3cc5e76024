package dev.viewstamped.internal.boot.actuate;

import java.util.SortedMap;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.WitnessReport;
import dev.viewstamped.internal.spi.actuate.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * Renders what a replica knows about witnesses as JSON for the Actuator endpoint.
 *
 * @param replica the report of the replica
 */
record WitnessDescription(ReplicaReport replica) {

	private WitnessReport witness() {
		return this.replica.membership().witness();
	}

	/**
	 * Describe the group's witnesses and how much of the log they retain.
	 * @return the description, or {@code null} if no witness is known
	 */
	@Nullable JsonObject describe() {
		WitnessReport witness = witness();
		if (witness.witnesses().isEmpty() && !witness.kind().isWitness()) {
			return null;
		}
		JsonObject described = new JsonObject().with("keep", keep(witness.kind()));
		if (amongMembers().anyMatch((kind) -> !kind.keepsState())) {
			described.with("baseOpNumber", witness.baseOpNumber())
				.with("stableOpNumber", witness.stableOpNumber())
				.with("underReplicated", witness.underReplicated());
		}
		if (!witness.kind().keepsState()) {
			described.with("maxLogBytes", witness.maxLogBytes())
				.with("logUsage", Math.round(logUsage() * 1000) / 1000.0);
		}
		return described;
	}

	/**
	 * Describe a member or standby.
	 * @return the description, or {@code null} unless it is known to be a witness
	 */
	@Nullable JsonObject describe(int memberId) {
		MemberKind kind = witness().witnesses().get(memberId);
		return (kind != null) ? new JsonObject().with("keep", keep(kind)) : null;
	}

	long count() {
		return amongMembers().count();
	}

	@SuppressWarnings("JdkObsolete") // A false positive for SortedMap.keySet()
	private Stream<MemberKind> amongMembers() {
		SortedMap<Integer, MemberKind> witnesses = witness().witnesses();
		return witnesses.keySet().stream().filter(this.replica.configuration()::contains).map(witnesses::get);
	}

	/**
	 * Return how full the log of this replica is, from 0 to 1. Applies to a witness that
	 * keeps only the log, whose size is limited.
	 */
	double logUsage() {
		return Math.min(1, (double) this.replica.statistics().logBytes() / witness().maxLogBytes());
	}

	private static @Nullable String keep(MemberKind kind) {
		return switch (kind) {
			case FULL -> null;
			case STATE_WITNESS -> "state";
			case LOG_WITNESS -> "log";
		};
	}

}
