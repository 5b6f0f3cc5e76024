package dev.viewstamped.internal.diagnostics;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.options.ShellCommands;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.TransferReport;

/**
 * Turns a {@link Condition} into a message for operators. The message describes the
 * problem and names the properties and endpoints that fix it.
 */
public final class ConditionText {

	/** The way to the data of a directory that no replica can use. */
	public static final String SAVE_DIRECTORY = "To get at the data of a storage directory, keep it or a copy, and start one instance without peers, with vr.restore.from set to its path, a new vr.storage.directory, "
			+ SettingText.of("vr.mode", "single") + " and " + SettingText.BOOTSTRAP_DATE;

	/** The first step after any start without data in durable mode. */
	public static final String CHECK_MOUNT = "Unless this is the first start, check that the volume is mounted at vr.storage.directory on every instance, because the data may still be on it";

	private final boolean durable;

	private final ShellCommands commands;

	/** The line that permits a new group today. */
	private final String permission;

	public ConditionText(boolean durable, ShellCommands commands, LocalDate today) {
		this.permission = SettingText.of("vr.bootstrap-date", today);
		this.durable = durable;
		this.commands = commands;
	}

	/**
	 * Return what to do about an empty directory that is not on a volume.
	 * @param forming whether the group is new. One member of a durable group must not
	 * keep its state in memory
	 */
	public static String mountVolume(boolean forming) {
		return "Mount a volume at vr.storage.directory. If the data may be lost, as in a throwaway environment, set "
				+ SettingText.of("vr.bootstrap", "auto")
				+ (forming ? ", or " + SettingText.of("vr.storage.mode", "memory") : "");
	}

	public String of(Condition condition) {
		return switch (condition) {
			case Condition.Discovering it -> discovering(it);
			case Condition.NoQuorum it -> (it.size() == 1) ? "Waiting for the only member"
					: "Waiting for %s more of %s members".formatted(it.missing(), it.size());
			case Condition.NoPrimary it ->
				(it.primary() < 0) ? "Waiting for a primary" : "Waiting for the primary, member " + it.primary()
						+ ", to connect to this member. Until then, commands cannot be forwarded to it";
			case Condition.PrimaryUnreachable it -> "This replica cannot exchange messages with the primary, member "
					+ it.primary() + ". Check the network between the two, in both directions";
			case Condition.Recovering it -> ((it.diskProblem() != null) ? it.diskProblem() + ". " : "") + phase(it);
			case Condition.Joining it ->
				("Waiting for the group (epoch %s, members %s) to accept %s as a standby. This requires a quorum. "
						+ "If most members are gone, the condition of a surviving member says how to continue")
					.formatted(it.configuration().epoch(), addresses(it.configuration(), ", "), it.address());
			case Condition.GroupFull it ->
				("The group has %s members and its limit of %s standbys. This instance joins when another one leaves. "
						+ "Run further instances with vr.mode=client")
					.formatted(it.members(), it.standbys());
			case Condition.EnteringEpoch it ->
				"The group advanced to epoch " + it.epoch() + ". " + progress(it.progress());
			case Condition.Standby it ->
				("This replica is standby %s in epoch %s and does not vote. %s. To make it a member, include its "
						+ "address in POST /actuator/vr/reconfiguration")
					.formatted(it.memberId(), it.epoch(), (it.progress() != null) ? progress(it.progress())
							: "It is " + it.lag() + " operations behind");
			case Condition.Fetching it -> progress(it);
			case Condition.StateLost it ->
				"Members %s restarted without state, and the group needs %s members with state. "
					.formatted(it.withoutState(), it.needed()) + volumeAdvice() + "Acknowledged commands may be lost. "
						+ afterStateLoss(it);
			case Condition.CannotRecover it -> volumeAdvice()
					+ ("This replica cannot recover, because that needs %s members with state and only %s have it. If "
							+ "one of them is still the primary, no command is lost: reconfigure the group to those members and "
							+ "this one, and then add the others again. Otherwise, follow the condition that those members report")
						.formatted(it.needed(), it.withState());
			case Condition.BootstrapRefused it -> bootstrapRefused(it);
			case Condition.RestoreBlocked it -> volumeAdvice() + restoreBlocked(it);
			case Condition.Retired it -> "This replica is not a member in epoch %s. The members are %s. %s".formatted(
					it.configuration().epoch(), addresses(it.configuration(), ", "),
					it.safeToStop() ? "They have the state, so this process can be stopped"
							: "Do not stop it until they have the state (" + it.started() + " of " + it.needed()
									+ " confirmed) and have committed an entry in the new epoch");
			case Condition.NotAMember it ->
				("%s is no longer a member of the group. The members in epoch %s are %s. Stop this process. To rejoin, "
						+ "start it with vr.join=%s instead of vr.members")
					.formatted(it.address(), it.configuration().epoch(), addresses(it.configuration(), ", "),
							addresses(it.configuration(), ","));
			case Condition.UnderReplicated it -> underReplicated(it);
			case Condition.MissingEntries it -> missingEntries(it);
			case Condition.SlowProcess it -> slowProcess(it);
			case Condition.AwaitingMemory it -> WriteLimitText.of("This replica", it.awaited());
			case Condition.StuckLoop it -> "The event loop is stuck at " + it.where()
					+ ". Check what it waits for. This replica resumes by itself when the wait ends. After five minutes, its liveness check fails, unless it is the only member in memory mode";
			case Condition.GroupReplaced it -> it.reason();
			case Condition.ConnectionRefused it -> it.reason();
			case Condition.Superseded it ->
				"This replica stopped because a newer process is running as member " + it.memberId()
						+ ". Stop one of the two processes. To keep this one, stop the other first. " + discardState();
			case Condition.OtherGroup it ->
				"This replica stopped because it belongs to group %s, but member %s belongs to the other group %s. %s. Its last write and its size are in /actuator/vr at that member. %s"
					.formatted(Header.format(it.ownGroupId()), it.memberId(), Header.format(it.otherGroupId()),
							ConflictText.age(it.ownGroupId(), it.otherGroupId()),
							(this.durable
									? "If this directory has the data that you want, first take a backup at that member. Then stop all members, mount their volumes, and start them again. "
											+ SAVE_DIRECTORY + ". " + ConflictText.repair(this.commands)
									: discardState()));
			case Condition.Succeeded it -> ConflictText.whySucceeded(it) + saveAndJoin("new group");
			case Condition.Yielded it -> this.durable ? ConflictText.fenced(ConflictText.whyYielded(it), this.commands)
					: ConflictText.whyYielded(it) + saveAndJoin("other group");
			case Condition.Fenced it -> ConflictText.fenced(it.reason(), this.commands);
			case Condition.OtherMembers it ->
				("The disk holds the state of a group with members %s, but the configured members are %s. Correct "
						+ "vr.members or vr.storage.directory. The data in this replica's directory is intact. To add members and keep it, restart this replica with its former settings, "
						+ "start the new ones with vr.join set to its address, and list all of them in POST /actuator/vr/reconfiguration")
					.formatted(it.stored(), it.configured()) + saveDirectory();
			case Condition.SeveralWitnesses it ->
				("Members %s are witnesses, but a group can have only one. With more, a single failure can lose "
						+ "acknowledged commands. Restart all but one of them as full members, one at a time, each with a "
						+ "new vr.storage.directory")
					.formatted(it.witnesses()) + saveDirectory();
			case Condition.HeapTooSmall it -> it.reason();
			case Condition.OtherKind it ->
				("This replica stopped because vr.storage.directory holds %s. Correct vr.mode and vr.witness.keep. To "
						+ "convert this member, restart it with a new directory while all other members are running")
					.formatted(it.hasState() ? "the whole state, which a witness with vr.witness.keep=log would discard"
							: "only the log of a witness with vr.witness.keep=log, and no state")
						+ (it.hasState() ? saveDirectory() : "");
			case Condition.DigestMismatch it ->
				("This replica stopped because its state after op %s has digest %s, but a quorum (members %s) has "
						+ "digest %s. Application code cannot cause this. Call POST /actuator/vr/repair on this replica to "
						+ "recover the state from the other members. If it happens again, test the memory and disk of this "
						+ "machine, and report a bug if they are healthy")
					.formatted(it.own().opNumber(), it.own().digest(), it.quorum(), it.quorumDigest())
						+ saveDirectory();
			case Condition.LogMismatch it ->
				("This replica stopped because its log conflicts with the log of view %s at op %s. The other members may have lost acknowledged writes, "
						+ "for example because they were started from old snapshots, and this replica may have the only copy. %s")
					.formatted(it.view(), it.opNumber(),
							this.durable
									? "First stop this instance, and read its directory. " + SAVE_DIRECTORY + ". "
											+ ConflictText.repair(this.commands)
									: "A stopped replica's memory cannot be read. " + discardState());
			case Condition.Outdated it ->
				("This replica stopped because the group uses %s, but this process supports only %s. Deploy the "
						+ "release that the other members run")
					.formatted(it.agreed(), it.supported());
			case Condition.SlowDisk it ->
				("The disk of vr.storage.directory has taken more than %s ms to %s. This member counts as unavailable, "
						+ "and resumes by itself when the disk keeps up. Check the disk, and do not stop another member")
					.formatted(it.millis(), it.wholeState() ? "write the state" : "answer");
			case Condition.FilesLost it ->
				it.problem() + ". This member acknowledges nothing until it has written its state again. Do not stop "
						+ "it, because its state is only in memory";
			case Condition.DiskFailed it -> it.problem();
			case Condition.Failed it -> failure(it);
		};
	}

	private String discovering(Condition.Discovering condition) {
		String subjects = String.join(", ", condition.subjects());
		return switch (condition.reason()) {
			case STARTED -> "Looking for the other instances";
			case LOOKUP_FAILED ->
				"Cannot look up the instances: " + subjects + ". The lookup must return all instances, ready or not";
			case NOT_LISTED -> "This instance is not among the discovered addresses [" + subjects
					+ "]. They must include instances that are not ready (on Kubernetes, use a headless Service with "
					+ "publishNotReadyAddresses). If its address is translated, set vr.address";
			case BLOCKED -> "No group forms until every discovered address has said that it has none. Waiting for "
					+ subjects + ". If this lasts, fix those instances, or remove their addresses from DNS";
			case UNMARKED -> "No group forms, because something other than this library answers at " + subjects
					+ ". That may be a proxy, or a release with another context path, vr.transport.path or port. Fix the proxy, undo the rollout, or remove the address from the name. "
					+ "Only if it is a release without the starter, set " + this.permission
					+ ". On that day, an existing group that cannot be reached is replaced by an empty one";
			case NO_VOLUME_TO_FORM -> subjects + ". This instance forms no group there. " + mountVolume(true);
			case NO_VOLUME_TO_JOIN -> subjects + ". This instance does not join the group. " + mountVolume(false);
			case RETAINED_ELSEWHERE -> "The group is lost, but " + subjects
					+ " has kept a copy of its state. If this lasts, follow the condition of that instance";
			case REFUSED -> "No discovered instance has the state, and a new group is refused by " + subjects
					+ ". An instance refuses if it lacks permission or a volume, or if it has had state. "
					+ (this.durable ? "First check that all volumes are mounted, and that" : "First check that")
					+ " discovery (normally vr.discovery.dns) lists all instances, because the data may still exist"
					+ ". " + newGroupAdvice(subjects);
			case TOO_FEW -> "The first group needs " + condition.needed() + " instances, and has only " + subjects
					+ ". " + volumeAdvice()
					+ "If other instances run, make discovery list them, because they may have the data. Otherwise, start more instances, or set "
					+ SettingText.of("vr.discovery.min-instances", condition.subjects().size())
					+ ". A StatefulSet needs podManagementPolicy: Parallel";
			case SILENT_REPLICAS -> "The last group's replicas at " + subjects
					+ " do not answer, and may still serve or have the state. If they are gone for good, follow the condition of an instance that has kept a copy, or else restart this one";
			case RETAINED -> subjects.isEmpty()
					? "The group is lost. This instance has kept a copy of the state, which may lack acknowledged commands. "
							+ recovery("To continue with it as a new group") + acceptLoss()
					: "The group's replicas at " + subjects
							+ " do not answer, and may still serve or have a later state. This instance has kept a copy of the state. "
							+ ifMajorityIsGone(List.of());
			case UNSETTLED -> volumeAdvice()
					+ "The first group forms once all instances have seen the same addresses for some seconds, "
					+ "and have the same vr.discovery.voters. Waiting for " + subjects;
			case OTHERS_FORM -> volumeAdvice() + "Waiting for " + subjects + " to form the group";
			case OTHERS_START -> "This instance resumes once " + subjects
					+ " have read their directories and resolved vr.discovery.dns, because they may have a larger group";
			case DUPLICATE, OTHER_GROUP, YOUNGER_GROUP -> ConflictText.waiting(condition, this.commands);
		};
	}

	private String saveAndJoin(String group) {
		return ". It may have commands that the %s lacks".formatted(group) + (this.durable
				? saveDirectory() + ". " + ConflictText.repair(this.commands)
				: ", so save its state before it joins. %s. To discard it and join the %s, run %s, or POST /actuator/vr/repair"
					.formatted(howToSaveState(), group, this.commands.of("repair", "-X POST")));
	}

	private String phase(Condition.Recovering condition) {
		String count = condition.done() + " of " + condition.total();
		return switch (condition.phase()) {
			case NOT_STARTED -> "The replica has not been started yet";
			case READING_DISK -> "Reading the state from disk";
			case NEW_INCARNATION -> "Starting a new incarnation of this replica because the membership changed";
			case DISCOVERING_MEMBERS -> "Checking whether other members joined since this replica last ran alone";
			case PROBING -> "Waiting for the other members: " + count + " responded, and none of them has the state. "
					+ volumeAdvice() + "A new group starts only when all of its members are running";
			case FORMING -> "Forming a new group with the other members";
			case READING_BACKUP ->
				"Restoring the group from vr.restore.from: " + count + " members have verified the backup";
			case AWAITING_RESPONSES -> "Recovering the state: " + count + " required members responded";
			case APPLYING_LOG -> "Applying the recovered log: op " + count;
			case AWAITING_EPOCH -> "A reconfiguration has listed an earlier process of this member. This replica will "
					+ "recover from the new members once they have started the epoch (" + count + " confirmed)";
			case CONNECTING -> "Connecting to the group at one of " + condition.total() + " addresses";
			case LOCATING ->
				"Looking for the group: " + count + " addresses are connected, but no replica there has the state";
		};
	}

	private static String progress(Condition.Fetching fetching) {
		return position(fetching) + (fetching.outrun()
				? ". Writes outran this transfer even while they were paced, so they now run at full speed, and pacing is tried again later. Give this replica a faster network or more CPU, or write less"
				: "");
	}

	private static String position(Condition.Fetching fetching) {
		TransferReport checkpoint = fetching.checkpoint();
		if (checkpoint == null) {
			return "Fetching the log: op " + fetching.opNumber() + " of " + fetching.targetOpNumber()
					+ ((fetching.opNumber() == 0) ? ", or waiting while another member prepares a checkpoint" : "");
		}
		return String.format(Locale.ROOT, "Fetching the state of op %d from member %d: %d %%, %.1f MB",
				checkpoint.opNumber(), checkpoint.source(), (long) (100 * checkpoint.progress()),
				checkpoint.bytes() / 1e6);
	}

	private String afterStateLoss(Condition.StateLost condition) {
		if (condition.ownCommitNumber() < 0) {
			return "This replica has no state either. If possible, bring back a member that has it. Otherwise, run the "
					+ "command that a survivor's condition gives, or restore a backup with vr.restore.from and "
					+ this.permission;
		}
		String next = switch (condition.policy()) {
			case WAIT -> this.durable ? "Go on only if those members' directories are lost"
					: "The group waits for you, because vr.on-state-loss is 'wait'";
			case CONTINUE, CONTINUE_WITH_PROOF -> "The group continues by itself once all replicas run and consent";
			case CONTINUE_WITHOUT_LOSS ->
				"The group waits for you, unless this replica's log proves to be complete" + acceptLoss();
		};
		return "%s. This replica has the state up to op %s and serves only stale reads. %s. %s".formatted(next,
				condition.ownCommitNumber(), howToSaveState(), recovery("To continue with it as a new group"));
	}

	private static String acceptLoss() {
		return ". To let later recoveries accept such a loss by themselves, add "
				+ SettingText.of("vr.on-state-loss", "continue") + " once the group serves again";
	}

	private static String slowProcess(Condition.SlowProcess condition) {
		return "This process is slow: it has not been running for much of the last seconds. Check its CPU limit, its garbage collections, and whether its machine swaps"
				+ (condition.primary()
						? ". It is the primary, so all calls are slow. It transfers leadership only to a member that is faster, has been ready, and runs the same or a newer release, and waits longer each time"
						: "");
	}

	private static String underReplicated(Condition.UnderReplicated condition) {
		return ("The witness, member %s, has dropped the entries up to op %s, but enough full members hold them only up to "
				+ "op %s. Its log has overflowed, or new members have yet to catch up. One more failure can lose "
				+ "acknowledged commands. Bring back or replace the lagging members %s, and do not stop any other member until they "
				+ "have caught up")
			.formatted(condition.witness(), condition.baseOpNumber(), condition.stableOpNumber(), condition.lagging());
	}

	/**
	 * Return the instructions for a forced recovery, in case the missing members are
	 * gone.
	 */
	public String ifMajorityIsGone(List<Integer> gone) {
		String purpose = (this.durable ? "Start the missing members again with their directories, which loses nothing. "
				: "")
				+ "If they are gone for good, you can continue with this replica's state as a new group, which can lose the latest acknowledged writes. To do so";
		return gone.isEmpty() ? recovery(purpose) : purpose + ", run " + this.commands.of("recovery",
				"-H 'Content-Type: application/json' -d '{\"gone\":%s}'".formatted(gone.toString().replace(" ", "")));
	}

	private String recovery(String purpose) {
		return purpose + ", run " + this.commands.of("recovery", "-X POST") + ", or POST /actuator/vr/recovery";
	}

	private String howToSaveState() {
		// A stale backup omits the entries that the replica does not know to be committed
		return "To save its state, " + (this.durable ? "copy vr.storage.directory"
				: "except perhaps the last few commands, run " + staleBackup());
	}

	private String staleBackup() {
		return this.commands.of("backup?consistency=stale", "-f -X POST -o survivor.vrbackup");
	}

	private String missingEntries(Condition.MissingEntries condition) {
		return ("No view can start, because ops %s to %s are missing. The witness dropped them when its log overflowed, "
				+ "and only members %s had them. Bring back one of these members with its state. If that state is lost, "
				+ "so are these commands: restore a new group from a survivor's state. To save that of this replica, "
				+ "if it keeps the state, run %s")
			.formatted(condition.fromOpNumber(), condition.toOpNumber(), condition.holders(), staleBackup());
	}

	private String bootstrapRefused(Condition.BootstrapRefused condition) {
		if (this.durable && condition.size() == 1) {
			return (condition.diskProblem() != null) ? condition.diskProblem() + ". " + recovery(
					"This is the only instance. To continue with the part of the log that is still readable, copy the directory for safety. Then")
					: "This instance has found no data, and has no permission to start empty. " + volumeAdvice()
							+ newGroupAdvice("it");
		}
		List<Integer> ids = condition.refusing();
		String refusing = (ids.size() == 1) ? "member " + ids.getFirst() : "members " + ids;
		String problem = " has the state, and a new group is refused by " + refusing + ". ";
		if (condition.diskProblem() != null) {
			return condition.diskProblem() + ". No other member" + problem + volumeAdvice()
					+ recovery("To continue with the part of the log that is still readable")
					+ ". To restore a backup file instead, move the files of vr.storage.directory into a subdirectory, and start with vr.restore.from and "
					+ this.permission + saveDirectory();
		}
		return "No member" + problem
				+ "A member refuses if it lacks permission, or if it knows that the group has existed. "
				+ volumeAdvice() + ((condition.size() > 1) ? "If the group has moved to other members, restart "
						+ refusing + " with vr.join set to a current member. " : "")
				+ newGroupAdvice(refusing);
	}

	private static String restoreBlocked(Condition.RestoreBlocked condition) {
		List<String> sentences = new ArrayList<>(
				List.of("No group forms until all members have verified the same backup"));
		for (int memberId : condition.withoutBackup()) {
			sentences.add("Member " + memberId + " has no vr.restore.from. Restart it with that property, or restart "
					+ "the other members without it to form an empty group");
		}
		condition.problems()
			.forEach((memberId, problem) -> sentences.add("Member " + memberId + " cannot use its backup: " + problem));
		if (!condition.differing().isEmpty()) {
			sentences.add(condition.differing()
				.entrySet()
				.stream()
				.map((it) -> "member %s has op %s with digest %.12s".formatted(it.getKey(), it.getValue().opNumber(),
						it.getValue().digest()))
				.collect(Collectors.joining(", ", "The backups differ: ", ". Copy the same file to all members")));
		}
		if (!condition.keepingTime().isEmpty()) {
			sentences.add("Members " + condition.keepingTime() + " lack vr.restore.reset-time=true, which others have. "
					+ "Set it on all members or on none");
		}
		if (!condition.problems().isEmpty() || !condition.differing().isEmpty()) {
			sentences.add("A file that is replaced is read again without a restart");
		}
		return String.join(". ", sentences);
	}

	private static String failure(Condition.Failed failure) {
		String restart = "Restart the application. If it stops again, report a bug with the stack trace from the log";
		String stopped = "This replica stopped because %s: %s. %s";
		String op = "op " + failure.opNumber();
		Throwable cause = failure.cause();
		return switch (failure.activity()) {
			case EXECUTE_COMMAND -> stopped.formatted("it could not execute a command", cause, restart);
			case RUN_QUERY -> stopped.formatted("it could not read the state for a query", cause, restart);
			case APPLY_ENTRY -> stopped.formatted("it could not apply committed " + op, cause, restart);
			case SEND_CHECKPOINT -> stopped.formatted("it could not read the checkpoint of " + op, cause, restart);
			case TAKE_CHECKPOINT -> stopped.formatted("it could not take the checkpoint of " + op, cause,
					"If it ran out of memory, increase the heap. Then restart the application");
			case INSTALL_CHECKPOINT -> stopped.formatted("it could not install the checkpoint of " + op, cause,
					"Restart it with the version of vr-spring-boot that the other members run");
			case OTHER_THREAD -> "This instance stopped because a thread that it needs has failed: " + cause
					+ ". If it ran out of memory, raise the limit that the error names. " + restart;
			case EVENT_LOOP -> "The event loop failed: " + cause + ". " + restart;
		};
	}

	private String newGroupAdvice(String refusing) {
		return "Only if the data is gone, or for a first start or a restore, form a new group: restart " + refusing
				+ " with " + this.permission + ", without vr.bootstrap=never"
				+ (this.durable ? ", and with an empty vr.storage.directory" : "")
				+ ". An earlier date has no effect. The new group is empty unless vr.restore.from is set, so check for a leftover value"
				+ saveDirectory();
	}

	private String volumeAdvice() {
		return this.durable ? CHECK_MOUNT + ". " : "";
	}

	private String saveDirectory() {
		return this.durable ? ". " + SAVE_DIRECTORY : "";
	}

	private String discardState() {
		return this.durable
				? "While the other members serve, move the files of vr.storage.directory into a subdirectory and restart this replica, so that it recovers from them"
						+ saveDirectory()
				: "Restart this replica so that it recovers the state from the other members";
	}

	private static String addresses(Configuration configuration, String separator) {
		return configuration.members().stream().map(Member::address).collect(Collectors.joining(separator));
	}

}
