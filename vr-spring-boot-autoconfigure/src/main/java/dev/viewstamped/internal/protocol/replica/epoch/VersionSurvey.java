package dev.viewstamped.internal.protocol.replica.epoch;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;

import org.jspecify.annotations.Nullable;

/**
 * Survey of the versions that all members and standbys support. Shows how far the group
 * can upgrade and which replicas are holding it back.
 */
final class VersionSurvey {

	private final ReplicaState state;

	private final FailureDetector liveness;

	private final List<Copy> copies = new ArrayList<>();

	private Versions common;

	private Versions newest;

	VersionSurvey(ReplicaState state, FailureDetector liveness) {
		this.state = state;
		this.liveness = liveness;
		this.common = state.options().upgrades().build().newest();
		this.newest = this.common;
		Membership membership = state.participants().membership();
		for (Member member : membership.configuration().members()) {
			add(member, false);
		}
		// A standby that has had no contact for this long has resigned
		long goneNanos = StandbyLifecycle.SILENT_TIMEOUTS * state.timing().viewChangeTimeoutNanos();
		for (Standby standby : membership.standbys()) {
			if (standby.memberId() == state.self() || liveness.silentNanos(standby.memberId()) <= goneNanos) {
				add(new Member(standby.memberId(), standby.address()), true);
			}
		}
	}

	private void add(Member process, boolean isStandby) {
		int id = process.memberId();
		boolean self = id == this.state.self();
		Versions able = (self ? this.state.options().upgrades().build() : this.liveness.build(id)).newest();
		this.copies.add(new Copy(process, isStandby, self || this.liveness.isBuildKnown(id),
				!self && this.liveness.isStopping(id), able));
		this.common = this.common.common(able);
		this.newest = this.newest.union(able);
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
		return names((copy) -> !copy.isHeard());
	}

	/**
	 * Describe the replicas that are about to stop and might return with an older
	 * release.
	 * @return the description, or {@code null} if there are none
	 */
	@Nullable String stopping() {
		return names(Copy::isStopping);
	}

	private @Nullable String names(Predicate<Copy> which) {
		String names = null;
		for (Copy copy : this.copies) {
			if (which.test(copy)) {
				names = (names != null) ? names + ", " + copy.name() : copy.name();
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
		List<String> behind = this.copies.stream()
			.filter((copy) -> !copy.newest().cover(this.newest))
			.map((copy) -> copy.name() + " runs a release that only supports up to " + copy.newest())
			.toList();
		return String.join("; ", behind) + ". Other replicas support " + this.newest;
	}

	/**
	 * A member or standby.
	 *
	 * @param process its ID and address
	 * @param isStandby whether it is a standby
	 * @param isHeard whether it recently reported its supported versions
	 * @param isStopping whether its latest ping reported that it is about to stop
	 * @param newest the newest versions that it last reported
	 */
	private record Copy(Member process, boolean isStandby, boolean isHeard, boolean isStopping, Versions newest) {

		/**
		 * Return a name for operators. It is built on demand because surveys are
		 * frequent.
		 */
		String name() {
			return this.isStandby ? "the standby at " + this.process.address()
					: "member " + this.process.memberId() + " at " + this.process.address();
		}

	}

}
