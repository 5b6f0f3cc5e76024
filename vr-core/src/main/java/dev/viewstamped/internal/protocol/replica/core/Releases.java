package dev.viewstamped.internal.protocol.replica.core;

import java.lang.module.ModuleDescriptor.Version;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.model.StateCheck;

/**
 * Compares the members' application releases to determine whether another member is newer
 * than this one during a rolling upgrade. The newest release should execute the commands,
 * because it understands the previous release's commands but not vice versa. Not in the
 * paper, where all replicas run the same code.
 */
public final class Releases {

	private static final Pattern VERSION = Pattern.compile("\\d+([.-].*[^-])?");

	/**
	 * Matches nine digits of a longer number, such as a timestamp. Such numbers are
	 * split, because {@link Version} parses each number as an {@code int}.
	 */
	private static final Pattern LONG_NUMBER = Pattern.compile("\\d{9}(?=\\d)");

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	public Releases(ReplicaState state, FailureDetector failureDetector) {
		this.state = state;
		this.failureDetector = failureDetector;
	}

	/**
	 * Compare two members as primaries. The newer release is preferred once it has
	 * checked the state, unless it alone finds unreadable entries.
	 * @return a positive value if the first is preferred, a negative value if the second
	 * is, or else 0
	 */
	public int compare(int memberId, int other) {
		int order = compare(of(memberId), of(other));
		StateCheck newer = this.failureDetector.stateCheck((order > 0) ? memberId : other);
		StateCheck older = this.failureDetector.stateCheck((order > 0) ? other : memberId);
		return (newer == StateCheck.PASSED || (newer == StateCheck.UNREADABLE && newer == older)) ? order : 0;
	}

	private boolean isNewerThanOwn(int other) {
		return compare(of(other), of(this.state.self())) > 0;
	}

	/**
	 * Compare releases like Java module versions: numerically, with a pre-release before
	 * its release. The part after a plus sign is the build time.
	 */
	private static int compare(String release, String other) {
		String[] first = release.split("\\+", 2);
		String[] second = other.split("\\+", 2);
		if (release.equals(other) || !isVersion(first[0]) || !isVersion(second[0])) {
			return 0;
		}
		int order = parse(first[0]).compareTo(parse(second[0]));
		boolean timed = first.length == 2 && second.length == 2;
		return (order == 0 && timed) ? first[1].compareTo(second[1]) : order;
	}

	private static Version parse(String value) {
		return Version.parse(LONG_NUMBER.matcher(value).replaceAll("$0."));
	}

	/**
	 * Return whether a string is a version number rather than a commit hash, which may
	 * also start with a digit.
	 */
	private static boolean isVersion(String value) {
		return VERSION.matcher(value).matches();
	}

	/**
	 * Return whether another member may run a newer release, and so may have handlers
	 * that this replica lacks. This includes members without state, whose release is
	 * unknown.
	 */
	public boolean mayBeNewerElsewhere() {
		return isNewerElsewhere() || !this.failureDetector.blank().isEmpty();
	}

	/**
	 * Return whether another member or a serving standby runs a newer release and is
	 * eligible. This is called for every command, so it has a fast path for when all
	 * members run the same release.
	 */
	public boolean isNewerElsewhere() {
		if (!this.state.reported().othersRunAnotherRelease()) {
			return false;
		}
		for (Member member : this.state.configuration().members()) {
			if (isNewer(member.memberId())) {
				return true;
			}
		}
		for (Standby standby : this.state.participants().servingStandbys()) {
			if (isNewer(standby.memberId())) {
				return true;
			}
		}
		return false;
	}

	/**
	 * Return whether another replica is in contact, is eligible, and runs a newer release
	 * than this one.
	 */
	private boolean isNewer(int other) {
		return other != this.state.self() && this.failureDetector.isInContact(other)
				&& this.failureDetector.isEligible(other) && isNewerThanOwn(other);
	}

	/**
	 * Return whether another replica runs a newer release, but its application has never
	 * been ready. Such a replica is not expected to take over as the primary.
	 */
	public boolean isNewerButStarting(int other) {
		return this.failureDetector.lifecycle(other) == Lifecycle.STARTING && isNewerThanOwn(other);
	}

	/**
	 * Return whether a replica is eligible, and no other eligible replica in contact runs
	 * a newer release.
	 */
	// The argument order of compare(other, memberId) is intended
	@SuppressWarnings("ArgumentSelectionDefectChecker")
	public boolean isNewest(int memberId) {
		if (!this.failureDetector.isEligible(memberId)) {
			return false;
		}
		return !this.state.reported().othersRunAnotherRelease() || Stream
			.concat(Stream.of(this.state.self()),
					this.state.participants()
						.others()
						.stream()
						.map(Member::memberId)
						.filter(this.failureDetector::isInContact))
			.noneMatch((other) -> this.failureDetector.isEligible(other) && compare(other, memberId) > 0);
	}

	public String of(int memberId) {
		Build build = (memberId == this.state.self()) ? this.state.options().upgrades().build()
				: this.state.reported().build(memberId);
		return build.release();
	}

}
