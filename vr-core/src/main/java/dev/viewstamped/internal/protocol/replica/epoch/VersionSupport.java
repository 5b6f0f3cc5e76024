package dev.viewstamped.internal.protocol.replica.epoch;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import dev.viewstamped.internal.protocol.model.GroupAncestry;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.model.StateCheck;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import org.jspecify.annotations.Nullable;

/**
 * The versions that all members and standbys support. Shows how far the group can upgrade
 * and which replicas are holding it back.
 */
final class VersionSupport {

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	private final List<Participant> knownMembership = new ArrayList<>();

	private Versions common;

	private Versions newest;

	VersionSupport(ReplicaState state, FailureDetector failureDetector) {
		this.state = state;
		this.failureDetector = failureDetector;
		this.common = state.options().upgrades().build().newest();
		this.newest = Versions.FIRST;
		Membership membership = state.knownMembership().membership();
		for (Member member : membership.configuration().members()) {
			add(member, false);
		}
		GroupAncestry ancestry = membership.ancestry();
		ancestry.absent().forEach((member) -> add(member, false));
		// Ignore a standby that has been silent so long that it considers itself dropped
		long resignNanos = StandbyLifecycle.SILENT_TIMEOUTS * state.timing().viewChangeTimeoutNanos();
		for (Standby standby : membership.standbys()) {
			if (!ancestry.isAbsent(standby.memberId()) && (standby.memberId() == state.self()
					|| failureDetector.silentNanos(standby.memberId()) <= resignNanos)) {
				add(new Member(standby.memberId(), standby.address()), true);
			}
		}
	}

	private void add(Member process, boolean isStandby) {
		int id = process.memberId();
		boolean self = id == this.state.self();
		Versions supported = (self ? this.state.options().upgrades().build() : this.state.reported().build(id))
			.newest();
		this.knownMembership.add(new Participant(process, isStandby, self || this.failureDetector.isBuildKnown(id),
				!self && this.failureDetector.isStopping(id), supported));
		this.common = this.common.common(supported);
		// A witness runs no application code, so it claims to support every application
		// version. Do not mistake that claim for a newer release
		boolean isWitness = supported.level() == Versions.EVERY_LEVEL;
		this.newest = this.newest.union(isWitness ? new Versions(supported.protocol(), 0) : supported);
	}

	/**
	 * Return the newest versions that all replicas support, according to their latest
	 * reports.
	 */
	Versions common() {
		return this.common;
	}

	/**
	 * Describe the replicas that have not recently reported their supported versions.
	 * @return the description, or {@code null} if there are none
	 */
	@Nullable String silent() {
		return names((participant) -> !participant.hasReported());
	}

	/**
	 * Describe the replicas that are about to stop and might return with an older
	 * release.
	 * @return the description, or {@code null} if there are none
	 */
	@Nullable String stopping() {
		return names(Participant::isStopping);
	}

	/**
	 * Describe the replicas whose check of the state has such a result.
	 * @return the description, or {@code null} if there are none
	 */
	@Nullable String withStateCheck(Predicate<StateCheck> result) {
		return names((participant) -> result.test(this.failureDetector.stateCheck(participant.process().memberId())));
	}

	private @Nullable String names(Predicate<Participant> filter) {
		String names = null;
		for (Participant participant : this.knownMembership) {
			if (filter.test(participant)) {
				names = (names != null) ? names + ", " + participant.name() : participant.name();
			}
		}
		return names;
	}

	/**
	 * Describe the replicas that support only older versions than the others.
	 * @return the description, or {@code null} if there are none
	 */
	@Nullable String behind() {
		if (this.common.cover(this.newest)) {
			return null;
		}
		List<String> behind = this.knownMembership.stream()
			.filter((participant) -> !participant.newest().cover(this.newest))
			.map((participant) -> participant.name() + " runs a release that only supports up to "
					+ participant.newest())
			.toList();
		return String.join("; ", behind) + ". Other replicas support " + this.newest;
	}

	/**
	 * A member or standby.
	 *
	 * @param process its ID and address
	 * @param isStandby whether it is a standby
	 * @param hasReported whether it recently reported its supported versions
	 * @param isStopping whether its latest ping reported that it is about to stop
	 * @param newest the newest versions that it last reported
	 */
	private record Participant(Member process, boolean isStandby, boolean hasReported, boolean isStopping,
			Versions newest) {

		String name() {
			return this.isStandby ? "the standby at " + this.process.address()
					: "member " + this.process.memberId() + " at " + this.process.address();
		}

	}

}
