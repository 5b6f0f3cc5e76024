package dev.viewstamped.internal.protocol.replica.core;

import java.lang.module.ModuleDescriptor.Version;
import java.util.regex.Pattern;

import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Member;

/**
 * Compares the application releases that the members run, to tell during a rolling
 * upgrade whether another member is newer than this one. The newest executes the
 * commands: it knows those of the release before, which does not know its own. Not in the
 * paper, where all replicas run the same code.
 */
public final class Releases {

	private static final Pattern VERSION = Pattern.compile("\\d+([.-].*[^-])?");

	/** Java's versions have numbers of up to nine digits, and a time has more. */
	private static final Pattern LONG_NUMBER = Pattern.compile("\\d{9}(?=\\d)");

	private final ReplicaState state;

	private final FailureDetector liveness;

	public Releases(ReplicaState state, FailureDetector liveness) {
		this.state = state;
		this.liveness = liveness;
	}

	/**
	 * Compare the releases of two members.
	 * @return more than 0 if that of the first one is newer, less if that of the other
	 * one is; 0 if neither is, or nobody can tell
	 */
	public int compare(int memberId, int other) {
		return compare(of(memberId), of(other));
	}

	/**
	 * Compare releases like versions of Java's modules: by numbers, and a pre-release
	 * comes before its release. What follows a plus is the time of the build.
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

	private static Version parse(String text) {
		return Version.parse(LONG_NUMBER.matcher(text).replaceAll("$0."));
	}

	/** The hash of a commit may begin with a digit too. */
	private static boolean isVersion(String text) {
		return VERSION.matcher(text).matches();
	}

	/**
	 * Whether another member knows more commands and queries than this one, or may: one
	 * that has no state yet has not said what it runs.
	 */
	public boolean mayBeNewerElsewhere() {
		return isNewerElsewhere() || !this.liveness.blank().isEmpty();
	}

	/**
	 * Whether another member, which stays, runs a newer release than this one. Asked with
	 * each command, so it takes no time while all run the same.
	 */
	public boolean isNewerElsewhere() {
		if (!this.liveness.othersRunAnotherRelease()) {
			return false;
		}
		for (Member member : this.state.configuration().members()) {
			int other = member.memberId();
			if (other != this.state.self() && this.liveness.isInContact(other) && !this.liveness.isStopping(other)
					&& compare(other, this.state.self()) > 0) {
				return true;
			}
		}
		return false;
	}

	/**
	 * The release that a member runs, as it said last.
	 */
	public String of(int memberId) {
		Build build = (memberId == this.state.self()) ? this.state.options().upgrades().build()
				: this.liveness.build(memberId);
		return build.release();
	}

}
