package dev.viewstamped.internal.shard.directory;

import java.util.List;
import java.util.Objects;
import java.util.UUID;

import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.map.Ownership;
import dev.viewstamped.internal.map.PartitionedMaps;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.shard.member.ShardCommand;
import dev.viewstamped.internal.shard.member.ShardContext;
import dev.viewstamped.internal.shard.model.GroupDirectory;
import dev.viewstamped.internal.shard.model.ShardEntry;
import dev.viewstamped.internal.shard.model.ShardJson;
import dev.viewstamped.internal.shard.model.ShardMessage.Drain;
import dev.viewstamped.internal.shard.model.ShardMessage.Leave;
import dev.viewstamped.internal.shard.model.ShardMessage.Pause;
import dev.viewstamped.internal.shard.model.ShardMessage.Register;
import dev.viewstamped.internal.shard.model.ShardState;
import org.jspecify.annotations.Nullable;

/**
 * Executes the commands that change the {@link GroupDirectory}, a group's copy of it, or
 * whether the group is paused or retired.
 */
public final class DirectoryCommands {

	private final ShardContext context;

	public DirectoryCommands(ShardContext context) {
		this.context = context;
	}

	public HandlerResult register(Register register, ShardCommand command) {
		Deferral obstacle = obstacleToRegistration(command);
		if (obstacle != null) {
			return command.defer(obstacle);
		}
		ShardEntry own = new ShardEntry(0, this.context.groupId(), this.context.local().addresses(),
				command.invocation().versions().level(), false);
		GroupDirectory directory = Objects.requireNonNullElseGet(command.head().directory(),
				() -> new GroupDirectory(0, List.of(own), null, List.of()));
		if (!directory.lists(0, own.id())) {
			UUID cut = command.head().cut();
			if (cut == null) {
				return command.defer(Deferral.busy("group 0 was restored from a backup that is not part of a cut"));
			}
			directory = directory.restored(cut);
		}
		directory = directory.with(own);
		ShardEntry group = register.group();
		ShardEntry known = directory.entry(group.number());
		obstacle = (known != null) ? obstacleToUpdate(register, known, directory)
				: obstacleToJoining(register, directory, command.head());
		if (obstacle != null) {
			return command.defer(obstacle);
		}
		if (group.number() > 0 && register.claim() != Register.Claim.UNKNOWN) {
			directory = directory.with((known != null) ? new ShardEntry(group.number(), group.id(), group.addresses(),
					Math.max(group.level(), known.level()), known.draining()) : group);
		}
		write(directory, command);
		return command.reply(directory);
	}

	private @Nullable Deferral obstacleToRegistration(ShardCommand command) {
		if (this.context.local().number() != 0) {
			return replaced("vr.groups.first leads to group %s. Set it to addresses of group 0"
				.formatted(this.context.local().number()));
		}
		if (this.context.local().id() == null) {
			return Deferral.busy("group 0 is starting");
		}
		if (!this.context.service().maps().hasPartitioned()) {
			return Deferral
				.busy("the release of group 0 has no partitioned map. Deploy the same release in all groups");
		}
		return this.context.obstacleToForeignChanges(command.head());
	}

	private static @Nullable Deferral obstacleToUpdate(Register register, ShardEntry known, GroupDirectory directory) {
		if (known.id() != null && !known.id().equals(register.group().id())) {
			return replaced(
					("the number %s belongs to the group %s at %s. If that is another group, give this one another vr.storage.directory and the "
							+ "next free vr.groups.number. If this group has lost its state, restore all groups from one backup")
						.formatted(known.number(), Header.format(known.id()), known.addresses()));
		}
		if (known.id() == null && register.claim() != Register.Claim.UNKNOWN
				&& !Objects.equals(register.cut(), directory.cut())) {
			return replaced(
					"group 0 was restored from the backup cut %s, but this group %s. Restore all groups from the same backup"
						.formatted(directory.cut(),
								(register.cut() != null) ? "from the cut " + register.cut() : "was not"));
		}
		return null;
	}

	private static @Nullable Deferral obstacleToJoining(Register register, GroupDirectory directory, ShardState head) {
		ShardEntry group = register.group();
		int next = directory.groups().size();
		if (register.cut() != null) {
			return replaced(
					"this group was restored from the backup cut %s, but group 0 was not. Restore all groups from the same backup"
						.formatted(register.cut()));
		}
		if (register.claim() != Register.Claim.NEW
				|| directory.retired().stream().anyMatch((id) -> id.equals(group.id()))) {
			return Deferral.busy("the directory does not list this group");
		}
		if (group.number() != next) {
			return Deferral.busy(
					"groups join in the order of their numbers, and group %s has not. Start it, or give this group that number"
						.formatted(next));
		}
		if (!directory.complete() || head.pause() != null || directory.groups().get(next - 1).draining()) {
			return Deferral.busy("another group is being backed up, restored or drained");
		}
		return (group.level() < directory.commonLevel()) ? Deferral
			.busy("its vr.application.level is %s, but the other groups have reached %s. Deploy their release"
				.formatted(group.level(), directory.commonLevel())) : null;
	}

	private static Deferral replaced(String reason) {
		return new Deferral(Deferral.Kind.REPLACED, reason, null);
	}

	public HandlerResult store(GroupDirectory directory, ShardCommand command) {
		ShardState head = command.head();
		int number = this.context.local().number();
		UUID id = this.context.local().id();
		GroupDirectory stored = head.directory();
		boolean newer = stored == null || !stored.lists(number, id)
				|| (stored.firstId().equals(directory.firstId()) && stored.version() < directory.version());
		if (number == 0 || !newer || !directory.lists(number, id) || !directory.complete()) {
			return command.reply(false);
		}
		command.set(Ownership.SLOTS, KeyRange.MIN_KEY, Ownership.encodeVersion(1, false));
		write(directory, command);
		return command.reply(true);
	}

	public HandlerResult drain(int number, ShardCommand command) {
		GroupDirectory directory = command.head().directory();
		ShardEntry group = (directory != null) ? directory.entry(number) : null;
		if (directory == null || group == null || this.context.local().number() != 0) {
			return command.defer(replaced("there is no group %s besides group 0".formatted(number)));
		}
		int highest = directory.groups().size() - 1;
		if (number == 0 || number != highest) {
			return command.defer(replaced((number == 0) ? "group 0 has the global state, and cannot be drained"
					: "only the highest group can be drained. Drain group %s first".formatted(highest)));
		}
		if (!command.head().isListed()) {
			return command.defer(Deferral.busy("the groups are being restored"));
		}
		GroupDirectory changed = directory
			.with(new ShardEntry(number, group.id(), group.addresses(), group.level(), true));
		write(changed, command);
		return command.reply(changed);
	}

	/**
	 * Return whether this group is draining and has no slots, decisions or backlog left.
	 */
	boolean mayRetire(ShardState state) {
		return state.obstacleToTransactions() == null
				&& Objects.requireNonNull(state.listing().entry(this.context.local().number())).draining()
				&& state.tree(ShardState.DECISIONS).size() == 0
				&& this.context.service().plugins().backlogSize(state::tree) == 0
				&& state.ownership().owned().isEmpty();
	}

	public HandlerResult retire(ShardCommand command) {
		boolean retires = mayRetire(command.head());
		if (retires) {
			command.set(ShardState.RETIRED, KeyRange.MIN_KEY, ShardJson.write(true));
		}
		return command.reply(retires);
	}

	/**
	 * Remove a retired group from the directory. This is refused during a pause for a
	 * backup, because the backup must contain every listed group.
	 */
	public HandlerResult leave(Leave leave, ShardCommand command) {
		ShardState head = command.head();
		boolean leaves = head.obstacleToTransactions() == null && head.listing().lists(leave.number(), leave.id())
				&& leave.number() == head.listing().groups().size() - 1;
		if (leaves) {
			write(head.listing().without(leave.number(), leave.id()), command);
		}
		return command.reply(leaves);
	}

	public HandlerResult pause(Pause pause, ShardCommand command) {
		ShardState head = command.head();
		if (!head.isListed() || head.pause() != null) {
			return command.defer(Objects.requireNonNull(head.obstacleToTransactions()));
		}
		command.set(ShardState.PAUSE, KeyRange.MIN_KEY, ShardJson.write(pause));
		return command.reply(true);
	}

	/**
	 * End the pause for a backup. A group that was restored from that backup starts
	 * paused, and stays so until it has registered with group 0, because it needs the
	 * backup's ID from the pause record to register.
	 */
	public HandlerResult resume(UUID cut, ShardCommand command) {
		Pause pause = command.head().pause();
		boolean resumes = command.head().isListed() && pause != null && pause.cut().equals(cut);
		if (resumes) {
			command.set(ShardState.PAUSE, KeyRange.MIN_KEY, null);
		}
		return command.reply(resumes);
	}

	private static void write(GroupDirectory directory, ShardCommand command) {
		command.set(GroupDirectory.TREE, KeyRange.MIN_KEY, ShardJson.write(directory));
		if (directory.groups().size() > 1) {
			PartitionedMaps.updateLevel(command.changes(), directory.commonLevel(), command.invocation().opNumber());
		}
		else {
			// With one group left, remove the lowest application level of all groups. A
			// later release without partitioned maps would never update it, and so would
			// be stuck at that level
			command.set(PartitionedMaps.LEVEL, KeyRange.MIN_KEY, null);
		}
	}

}
