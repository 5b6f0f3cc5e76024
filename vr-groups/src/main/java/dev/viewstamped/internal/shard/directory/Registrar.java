package dev.viewstamped.internal.shard.directory;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import dev.viewstamped.internal.group.LinkSettings;
import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.shard.member.ShardContext;
import dev.viewstamped.internal.shard.model.GroupDirectory;
import dev.viewstamped.internal.shard.model.ShardEntry;
import dev.viewstamped.internal.shard.model.ShardMessage;
import dev.viewstamped.internal.shard.model.ShardMessage.Leave;
import dev.viewstamped.internal.shard.model.ShardMessage.Pause;
import dev.viewstamped.internal.shard.model.ShardMessage.Register;
import dev.viewstamped.internal.shard.model.ShardMessage.Resume;
import dev.viewstamped.internal.shard.model.ShardMessage.Retire;
import dev.viewstamped.internal.shard.model.ShardMessage.Store;
import dev.viewstamped.internal.shard.model.ShardState;
import dev.viewstamped.internal.shard.routing.ShardLink;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the directory's entry for the local group and the group's copy of the directory
 * up to date. It also retires the group once it is drained, and ends a pause for a backup
 * that has lasted too long. One message is in flight at a time, chosen from the applied
 * state.
 */
public final class Registrar {

	private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

	private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	private static final Log logger = NonBlockingLog.of(Registrar.class);

	private final ShardContext context;

	private final DirectoryCommands commands;

	/** The directory version that group 0 has delivered to each other group. */
	private final long[] announced = new long[LinkSettings.MAX_GROUPS];

	private final BitSet announcing = new BitSet();

	private boolean sending;

	private long notBeforeNanos;

	/** The last registration failure that was logged, so that it is not logged again. */
	private @Nullable String problem;

	private @Nullable Pause pause;

	private long pausedNanos;

	private boolean resuming;

	public Registrar(ShardContext context, DirectoryCommands commands) {
		this.context = context;
		this.commands = commands;
		this.notBeforeNanos = context.nowNanos();
	}

	public void tick(ShardState applied, boolean primary) {
		watchPause(applied, primary);
		UUID id = this.context.local().id();
		if (id == null || this.sending || (!primary && applied.isListed())
				|| this.context.nowNanos() - this.notBeforeNanos < 0) {
			return;
		}
		this.notBeforeNanos = this.context.nowNanos() + INTERVAL_NANOS;
		ShardEntry own = new ShardEntry(this.context.local().number(), id, this.context.local().addresses(),
				this.context.service().level(), false);
		if (!applied.isListed()) {
			join(own, applied, primary);
		}
		else {
			maintain(own, applied);
		}
	}

	private void join(ShardEntry own, ShardState applied, boolean primary) {
		GroupDirectory stored = applied.directory();
		UUID cut = applied.cut();
		if (stored != null && cut == null) {
			this.context.local().stop(whyNotListed(own, stored));
		}
		else if (own.number() > 0) {
			register(new Register(own, primary ? Register.Claim.NEW : Register.Claim.UNKNOWN, primary ? cut : null),
					null);
		}
		else if (primary && stored != null && !stored.lists(0, own.id())) {
			register(new Register(own, Register.Claim.LISTED, null), null);
		}
	}

	private static String whyNotListed(ShardEntry own, GroupDirectory stored) {
		return stored.groups()
			.stream()
			.filter((group) -> Objects.equals(group.id(), own.id()))
			.map((group) -> "This group has registered as group %s, but vr.groups.number is %s. Set it to %s"
				.formatted(group.number(), own.number(), group.number()))
			.findFirst()
			.orElse("This group was restored from a backup that is not part of a cut of all groups. "
					+ "Restore all groups from the same backup");
	}

	private void maintain(ShardEntry own, ShardState applied) {
		GroupDirectory stored = applied.listing();
		GroupDirectory latest = this.context.topology().directory();
		if (latest == null || !latest.firstId().equals(stored.firstId()) || latest.version() < stored.version()) {
			latest = stored;
		}
		ShardEntry listed = Objects.requireNonNull(stored.entry(own.number()));
		UUID answering = this.context.topology().firstId();
		if (applied.isRetired()) {
			if (latest.lists(own.number(), own.id())) {
				send(this.context.links().first(), stored.firstId(), new Leave(own.number(), this.context.groupId()),
						(left) -> left(own, left));
			}
		}
		else if (latest != stored && latest.version() > stored.version() && latest.lists(own.number(), own.id())) {
			store(latest);
		}
		else if (listed.draining() && this.commands.mayRetire(applied)) {
			send(this.context.links().local(), null, new Retire(), (_) -> this.context.topology().refresh());
		}
		else if (!listed.addresses().equals(own.addresses()) || listed.level() < own.level()
				|| (answering != null && !answering.equals(stored.firstId()))) {
			// Register again if the addresses or the application level have changed. Also
			// do so if group 0 has a new ID: it has lost its state, and must learn that
			// other groups exist
			register(new Register(own, Register.Claim.LISTED, null), stored.firstId());
		}
		else if (own.number() == 0 && stored.complete()) {
			stored.groups().stream().skip(1).forEach((group) -> announce(stored, group));
		}
	}

	/**
	 * Push the directory from group 0 to another group. That group's own polling is not
	 * enough, because all the addresses that it knows for group 0 may be outdated.
	 */
	private void announce(GroupDirectory directory, ShardEntry group) {
		int number = group.number();
		if (this.announced[number] < directory.version() && !this.announcing.get(number)
				&& this.context.links().to(group).hasPrimary()) {
			this.announcing.set(number);
			this.context.messenger().send(group, new Store(directory), (_) -> {
				this.announcing.clear(number);
				this.announced[number] = directory.version();
			}, (_) -> this.announcing.clear(number));
		}
	}

	private void left(ShardEntry own, boolean left) {
		this.context.topology().refresh();
		if (left) {
			logger.info("Group %s is drained and has left the directory. It can be stopped".formatted(own.number()));
		}
		else {
			this.notBeforeNanos = this.context.nowNanos() + RETRY_NANOS;
		}
	}

	private void register(Register register, @Nullable UUID firstId) {
		send(this.context.links().first(), firstId, register, (directory) -> {
			this.context.topology().refresh();
			if (register.group().number() > 0 && register.claim() != Register.Claim.UNKNOWN && directory.complete()) {
				store(directory);
			}
			else {
				this.notBeforeNanos = this.context.nowNanos() + RETRY_NANOS;
			}
		});
	}

	private void store(GroupDirectory directory) {
		send(this.context.links().local(), null, new Store(directory), (_) -> this.context.topology().refresh());
	}

	private <R> void send(ShardLink link, @Nullable UUID to, ShardMessage<R> message, Consumer<R> onReply) {
		this.sending = true;
		this.context.messenger().send(link, to, message, (reply) -> {
			this.sending = false;
			this.problem = null;
			onReply.accept(reply);
		}, (failure) -> failed(message, failure, to == null));
	}

	/**
	 * Schedule a retry. If group 0 refuses a registration permanently, stop the replica
	 * only if its group is still joining. A listed group keeps serving its partitions.
	 */
	private void failed(ShardMessage<?> message, Deferral failure, boolean joining) {
		this.sending = false;
		this.notBeforeNanos = this.context.nowNanos() + RETRY_NANOS;
		if (!(message instanceof Register register)) {
			return;
		}
		String text = "Group %s cannot register with group 0, because %s".formatted(register.group().number(),
				this.context.links().first().hasPrimary() || failure.kind() != Deferral.Kind.BUSY ? failure.reason()
						: "it reaches no primary there. Check vr.groups.first, and that all groups have the same vr.group and secrets");
		if (joining && failure.kind() == Deferral.Kind.REPLACED) {
			this.context.local().stop(text);
		}
		else if (register.claim() != Register.Claim.UNKNOWN && !text.equals(this.problem)) {
			this.problem = text;
			logger.warn(text);
		}
	}

	private void watchPause(ShardState applied, boolean primary) {
		Pause current = applied.pause();
		if (!Objects.equals(current, this.pause)) {
			this.pause = current;
			this.pausedNanos = this.context.nowNanos();
		}
		if (current == null || !primary || this.resuming || !applied.isListed()) {
			return;
		}
		if (current.cut().equals(applied.listing().cut())
				|| this.context.nowNanos() - this.pausedNanos > TimeUnit.MILLISECONDS.toNanos(current.maxMillis())) {
			this.resuming = true;
			this.context.messenger()
				.sendToOwnGroup(new Resume(current.cut()), (_) -> this.resuming = false, (_) -> this.resuming = false);
		}
	}

	public void reset() {
		Arrays.fill(this.announced, 0);
		this.announcing.clear();
		this.sending = false;
		this.resuming = false;
	}

}
