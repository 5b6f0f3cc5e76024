package dev.viewstamped.internal.diagnostics;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Collectors;

import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupAge;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.options.ShellCommands;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.GroupFacts;

/**
 * The messages about two groups, or about two copies of a member. The library cannot know
 * which data the operator wants. So each message compares the two, and its first step is
 * the one that keeps the data.
 */
public final class ConflictText {

	public static final String UNFENCE = "If this directory has the data that you want, take a backup at the instances that it has yielded to, and stop them. Then delete the file 'fenced' in vr.storage.directory, and restart this instance beside the other directories of its group";

	private ConflictText() {
	}

	public static String whySucceeded(Condition.Succeeded condition) {
		return "This replica stopped because a forced recovery has replaced its group %s with group %s"
			.formatted(Header.format(condition.ownGroupId()), Header.format(condition.successor()));
	}

	public static String whyYielded(Condition.Yielded condition) {
		String addresses = String.join(", ", condition.addresses());
		String groups = "two groups have the same name. Its group %s yields to group %s at %s, because "
			.formatted(Header.format(condition.ownGroupId()), Header.format(condition.otherGroupId()), addresses);
		return "This replica stopped because " + switch (condition.reason()) {
			case PREDECESSOR -> groups + "a forced recovery has replaced it";
			case NO_QUORUM -> groups + "it has no quorum";
			case YOUNGER -> groups + "it is younger than that group";
			case SMALLER -> groups + "it has fewer voters";
			case WAIT_EXPIRED -> groups + "it has waited for an hour while that group had a quorum";
			case DUPLICATE ->
				"the instance at " + addresses + " runs the same member, so one of the two directories is a copy";
			case OUTDATED_COPY -> "its directory is an outdated copy: the instance at " + addresses
					+ " knows of later members of its group";
		} + ". At that time, the two compared as follows. " + compare(condition.conflict());
	}

	/** Describe a directory that was started without the settings of its group. */
	public static String notSingle(String directory, Configuration voters) {
		return "The directory %s belongs to a group with %s (%s), but this instance has the settings of a single instance"
			.formatted(directory, (voters.size() == 1) ? "another voter" : voters.size() + " voters",
					addresses(voters));
	}

	public static String copyOrOriginal(int memberId, Configuration voters) {
		return "%s. A copy must never join the group. Only if this is the original, start it with the settings of the other members: vr.discovery.dns, or %s=%s"
			.formatted(ConditionText.SAVE_DIRECTORY, voters.contains(memberId) ? "vr.members" : "vr.join",
					addresses(voters));
	}

	private static String addresses(Configuration voters) {
		return voters.members().stream().map(Member::address).collect(Collectors.joining(","));
	}

	static String fenced(String reason, ShellCommands commands) {
		return "%s. Its directory is fenced, and its data has not been changed. %s. %s. %s".formatted(reason, UNFENCE,
				ConditionText.SAVE_DIRECTORY, repair(commands));
	}

	/** Describe a directory that does not resume because of another group or copy. */
	static String waiting(Condition.Discovering condition, ShellCommands commands) {
		String subjects = String.join(", ", condition.subjects());
		GroupFacts.Pair conflict = condition.conflict();
		String comparison = (conflict != null) ? compare(conflict)
				: "This directory is damaged, or its group has removed it";
		return switch (condition.reason()) {
			case DUPLICATE ->
				"This instance resumes once the instance at %s has stopped, which has an older copy of the same directory. %s. If that one keeps running, stop whichever of the two is not the original. %s"
					.formatted(subjects, comparison, ConditionText.SAVE_DIRECTORY);
			case YOUNGER_GROUP ->
				("This instance waits, because the instances at %s have formed an empty group after this directory's group, perhaps because their volumes were not mounted. %s. %s"
						+ "To serve this directory's data, mount the next instance's volume and restart that instance, without waiting for this one to become ready. "
						+ "A majority of the older directories resumes once the younger group has lost its quorum. After an hour beside that quorum, this directory is fenced. %s")
					.formatted(subjects, comparison, (conflict != null && conflict.other().hasWrites())
							? "The two are never merged, so first take a backup at one of those instances if you need their writes. "
							: "", repair(commands));
			default ->
				"This instance does not resume, because the instances at %s have the data of another group of the same name. %s. Neither overwrites the other. If this directory has the data that you want, take a backup at those instances, stop them, and start the other directories of its group. %s. %s"
					.formatted(subjects, comparison, ConditionText.SAVE_DIRECTORY, repair(commands));
		};
	}

	static String repair(ShellCommands commands) {
		return "To join the running group instead, run %s, or POST /actuator/vr/repair, which sets this directory's data aside"
			.formatted(commands.of("repair", "-X POST"));
	}

	public static String setAside(String path) {
		return "The old data of this instance has been set aside in %s, which vr.restore.from accepts unless the application has several groups. Delete that directory once you no longer need its data"
			.formatted(path);
	}

	public static String compare(GroupFacts.Pair conflict) {
		GroupFacts own = conflict.own();
		GroupFacts other = conflict.other();
		if (own.groupId().equals(other.groupId())) {
			return "Their group was formed at %s. This directory %s. The other directory %s"
				.formatted(formed(own.groupId()), contents(own), contents(other));
		}
		return "%s. %s. It %s".formatted(describe(own), age(own.groupId(), other.groupId()), contents(other));
	}

	static String describe(GroupFacts own) {
		return "This instance's group was formed at %s. Its copy of that group %s".formatted(formed(own.groupId()),
				contents(own));
	}

	static String age(UUID own, UUID other) {
		long laterMillis = GroupAge.formedMillis(other) - GroupAge.formedMillis(own);
		return (laterMillis == 0) ? "The other group has the same origin"
				: "The other group is %s, and was formed at %s".formatted((laterMillis > 0) ? "younger" : "older",
						formed(other));
	}

	private static Instant formed(UUID groupId) {
		return Instant.ofEpochMilli(GroupAge.formedMillis(groupId)).truncatedTo(ChronoUnit.SECONDS);
	}

	private static String contents(GroupFacts facts) {
		if (!facts.hasWrites()) {
			return "has never had a write, and holds no data";
		}
		return "had its last write at " + Instant.ofEpochMilli(facts.lastWriteNanos() / 1_000_000)
				+ ((facts.sizeBytes() > 0) ? ", and holds about " + size(facts.sizeBytes()) : "");
	}

	public static String size(long bytes) {
		return (bytes < 1_000_000) ? String.format(Locale.ROOT, "%.1f kB", bytes / 1e3)
				: String.format(Locale.ROOT, "%.1f MB", bytes / 1e6);
	}

}
