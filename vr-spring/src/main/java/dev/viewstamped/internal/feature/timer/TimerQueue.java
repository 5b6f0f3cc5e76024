package dev.viewstamped.internal.feature.timer;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.handler.HandlerKind;
import dev.viewstamped.internal.handler.HandlerRegistry;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.handler.execution.AttachedEntries;
import dev.viewstamped.internal.handler.execution.AttachedEntries.StoredKey;
import dev.viewstamped.internal.handler.execution.CallIds;
import dev.viewstamped.internal.handler.execution.DecodedCall;
import dev.viewstamped.internal.json.UnreadableJsonException;
import dev.viewstamped.internal.map.Footprint;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.StateView;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.map.UnitOfWork;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.Tree;
import dev.viewstamped.internal.spi.HandlerRefusal;
import dev.viewstamped.internal.support.LibraryNames;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * Priority queue of timers in the replicated state. A timer's ID starts with its due
 * time, so the map is ordered by time. The keys do not contain a partition, so
 * {@link TimerOwners} lists the timers that must move with a partition to another group.
 */
final class TimerQueue implements AttachedEntries {

	/**
	 * The number of bits in a timer's ID that count the timers scheduled by one command.
	 * The 48 bits above them hold the low bits of that command's op-number.
	 */
	private static final int NUMBER_BITS = 14;

	/** What a stored timer has beside its command and its owner, at most. */
	private static final int OTHER_TIMER_BYTES = 1024;

	private static final Instant END_OF_TIME = Instant.ofEpochSecond(0, Long.MAX_VALUE);

	private static final long NANOS_PER_MICRO = 1000;

	private static final long NANOS_PER_SECOND = 1_000_000_000;

	private final TypedMap<UUID, ScheduledCommand> timers;

	private final FailedTimers failed;

	private final TimerOwners owners;

	private final HandlerRegistry registry;

	private final PayloadMapper mapper;

	private final int maxCommandBytes;

	TimerQueue(ReplicatedMaps maps, HandlerRegistry registry, PayloadMapper mapper, int maxCommandBytes) {
		this.timers = maps.createMap("vr.timers", UUID.class, ScheduledCommand.class);
		this.owners = new TimerOwners(maps);
		this.failed = new FailedTimers(maps, this.timers, mapper);
		this.registry = registry;
		this.mapper = mapper;
		this.maxCommandBytes = maxCommandBytes;
	}

	/**
	 * Check that this release can execute a stored timer.
	 * @param stored a value of any map; only timers are checked
	 * @throws IllegalArgumentException if it cannot
	 */
	void checkReadable(Object stored) {
		if (!(stored instanceof ScheduledCommand timer)) {
			return;
		}
		String name = String.valueOf(PayloadMapper.nameIn(timer.command()));
		Handler handler = this.registry.command(name);
		if (handler == null) {
			// A library timer may lack a handler, if its feature is disabled
			Assert.isTrue(name.startsWith(LibraryNames.PREFIX),
					() -> "No @ReplicatedCommand method handles the scheduled command '%s'".formatted(name));
			return;
		}
		try {
			this.mapper.decode(timer.command(), handler.type());
		}
		catch (UnreadableJsonException ex) {
			throw new IllegalArgumentException(
					"The scheduled command '%s' cannot be read: %s".formatted(name, ex.getMessage()), ex);
		}
		String loss = this.mapper.lossInCommand(timer.command(), handler.type());
		Assert.isTrue(loss == null, () -> "The scheduled command '%s' cannot be read: %s".formatted(name, loss));
	}

	TypedMap<UUID, ScheduledCommand> pending() {
		return this.timers;
	}

	FailedTimers failed() {
		return this.failed;
	}

	TimerOperations operations() {
		return new TimerOperations(this.timers, this.failed, this.owners);
	}

	/**
	 * Add a timer to the changes of the command that is running on this thread.
	 * @param opNumber the op-number of that command
	 * @param number the number of timers that the command has already added
	 * @param cause the span of that command, if it is to be stored
	 */
	UUID schedule(Instant when, long opNumber, int number, Command<?> command, @Nullable String cause) {
		Assert.isTrue(when.isBefore(END_OF_TIME),
				() -> "'when' is %s, but must be before %s".formatted(when, END_OF_TIME));
		Assert.isTrue(number < 1 << NUMBER_BITS,
				() -> "A command can schedule at most %s other commands. Split the work across several commands"
					.formatted(1 << NUMBER_BITS));
		Objects.requireNonNull(command, "'command' must not be null");
		Handler handler = this.registry.commandOf(command.getClass());
		Assert.notNull(handler,
				() -> "%s cannot be scheduled because no @ReplicatedCommand method of this application handles it"
					.formatted(command.getClass().getName()));
		Footprint footprint = handler.type().partitions().footprintOf(handler.name(), command);
		Partition owner = footprint.global() ? null : footprint.first();
		StateView view = viewOf(owner, handler.name());
		byte[] payload = this.mapper.encode(handler.name(), handler.type(), command);
		PayloadMapper.checkSize(HandlerKind.COMMAND, handler.name(), payload, this.maxCommandBytes);
		checkParkable(handler.name(), payload.length + ((owner != null) ? owner.prefix().length : 0));
		UUID id = position(when, (opNumber << NUMBER_BITS) | number);
		return this.timers.handlers().read(view, () -> {
			this.timers.put(id, new ScheduledCommand(payload, (owner != null) ? owner.prefix() : null, cause));
			this.owners.add(owner, id);
			return id;
		});
	}

	/** Refuse a timer that could not be parked, because it is stored in Base64. */
	static void checkParkable(String command, int bytes) {
		int maxBytes = (FailedTimers.MAX_MOVED_BYTES - OTHER_TIMER_BYTES) / 4 * 3;
		if (bytes > maxBytes) {
			throw new HandlerRefusal(("The timer for '%s' has %s bytes, but at most %s can be kept if it fails. "
					+ "Store the data in a map, and schedule a command with its key")
				.formatted(command, bytes, maxBytes), CommandRejectedException.Reason.TOO_LARGE);
		}
	}

	/**
	 * Return the state that holds the timers of a partition, or the global timers. Fails
	 * unless the running command has declared that partition or the global state.
	 */
	private StateView viewOf(@Nullable Partition owner, @Nullable String command) {
		UnitOfWork work = this.timers.handlers().forWriting(this.timers.name());
		if (owner == null) {
			work.scope().checkGlobal(new Use(command, null), work);
			return work;
		}
		return work.scope().viewOf(owner, new Use(command, owner), work);
	}

	/**
	 * Return the key under which a timer waits for a retry.
	 */
	static UUID position(Instant when, UUID timer) {
		return position(when, serial(timer));
	}

	private static UUID position(Instant when, long serial) {
		long micros = -Math.floorDiv(-(when.getEpochSecond() * NANOS_PER_SECOND + when.getNano()), NANOS_PER_MICRO);
		return CallIds.uuid((micros << 4 & ~0xffffL) | (micros & 0xfff), serial);
	}

	/**
	 * Return a timer's serial number, which its ID and the queue keys of all its retries
	 * have in common.
	 */
	static long serial(UUID timer) {
		return timer.getLeastSignificantBits();
	}

	static Instant due(UUID position) {
		return Instant.ofEpochSecond(0, dueNanos(position));
	}

	static long dueNanos(UUID timer) {
		long upper = timer.getMostSignificantBits();
		return ((upper >>> 4 & ~0xfffL) | (upper & 0xfff)) * NANOS_PER_MICRO;
	}

	/**
	 * Remove a timer as part of the command that is running on this thread.
	 */
	boolean cancel(UUID timer) {
		UnitOfWork work = this.timers.handlers().forWriting(this.timers.name());
		Footprint footprint = work.scope().footprint();
		for (Partition owner : footprint.partitions()) {
			if (this.timers.handlers()
				.read(viewOf(owner, null), () -> this.owners.contains(owner, timer) && remove(timer, owner))) {
				return true;
			}
		}
		if (footprint.global() && work.tree(TimerOwners.MAP).size() == 0) {
			return remove(timer, null);
		}
		ScheduledCommand found = this.timers.containsKey(timer) ? this.timers.get(timer) : this.failed.commandOf(timer);
		if (found == null) {
			return false;
		}
		Partition owner = found.owner();
		// The stored owner is only a key prefix, so decode the command to get a partition
		// key that an error message can show
		Partition named = (owner != null) ? firstPartitionOf(found.command()) : null;
		// Check that the running command has declared the state that the timer belongs to
		viewOf(Objects.equals(named, owner) ? named : owner, PayloadMapper.nameIn(found.command()));
		return owner == null && remove(timer, null);
	}

	private @Nullable Partition firstPartitionOf(byte[] command) {
		Handler handler = this.registry.command(PayloadMapper.nameIn(command));
		return (handler != null) ? new DecodedCall(handler, command, this.mapper).footprint().first() : null;
	}

	/**
	 * Remove a pending or failed timer. Unlike {@link #cancel}, this does not check that
	 * the running command has declared the timer's partition.
	 */
	boolean remove(UUID timer, @Nullable Partition owner) {
		this.owners.remove(owner, timer);
		if (!this.timers.containsKey(timer)) {
			return this.failed.cancel(timer);
		}
		this.timers.remove(timer);
		return true;
	}

	@Override
	public List<String> trees() {
		return Stream.concat(Stream.of(this.timers.name()), this.failed.mapNames().stream()).toList();
	}

	@Override
	public List<StoredKey> keysOf(byte[] key, Function<String, Tree> state) {
		UUID id = this.owners.timerAt(key);
		List<StoredKey> keys = new ArrayList<>(this.failed.keysOf(id, state));
		keys.add(new StoredKey(this.timers.name(), this.timers.keyCodec().encode(id)));
		return keys;
	}

	/**
	 * Names a timer in the error for a command that has not declared the timer's
	 * partition. The text is built only if that error occurs.
	 */
	private record Use(@Nullable String command, @Nullable Partition owner) {

		@Override
		public String toString() {
			return "timer for '%s'%s".formatted(this.command,
					(this.owner != null) ? " in the partition '%s'".formatted(this.owner) : "");
		}

	}

}
