package dev.viewstamped.simulator.groups;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.handler.execution.Transactions;
import dev.viewstamped.internal.map.Ownership;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.simulator.check.InvariantViolation;
import org.jspecify.annotations.Nullable;

/**
 * The latest state that any replica of each group has applied. After each entry it checks
 * what must hold across the groups at every moment.
 * <p>
 * Each list that a command has written has its token exactly once, or is still locked. At
 * most one group serves a slot, which arrives with exactly the entries that it had. No
 * group exceeds its quota.
 */
final class CommittedState {

	private final Deployment deployment;

	private final LedgerHistory history;

	/** The slot of each partition key. */
	private final Map<String, Integer> slots = new LinkedHashMap<>();

	private final StoredGroup[] groups;

	private final long[] opNumbers;

	private final EventReceiver events = new EventReceiver();

	/** The tokens of each list at its owner. */
	private final Map<String, List<Integer>> lists = new HashMap<>();

	private final Set<Integer> tokens = new HashSet<>();

	/** The lists that have yet to get a token that another list has. */
	private final Map<Integer, List<String>> incomplete = new LinkedHashMap<>();

	CommittedState(Deployment deployment) {
		this.deployment = deployment;
		this.history = deployment.calls().history();
		deployment.options().keys().forEach((key) -> this.slots.put(key, Partition.of(key).slot()));
		this.groups = new StoredGroup[deployment.options().sizes().size()];
		this.opNumbers = new long[this.groups.length];
		IntStream.range(0, this.groups.length).forEach(this::forget);
	}

	/**
	 * Forget a group that has retired, because a new one may get its number.
	 */
	void forget(int number) {
		this.groups[number] = new StoredGroup(number, Snapshot.EMPTY);
		this.opNumbers[number] = 0;
	}

	/**
	 * Continue from a cut.
	 */
	void restore(List<StoredGroup> cut) {
		IntStream.range(0, this.groups.length).forEach(this::forget);
		cut.forEach((group) -> this.groups[group.number()] = group);
		this.tokens.clear();
		this.incomplete.clear();
		for (String key : names()) {
			this.lists.put(key, ownerOf(key).list(key));
			this.tokens.addAll(list(key));
		}
		this.events.restore(this.lists);
	}

	/**
	 * Take note that a replica has applied an entry. The checks run here, but fail in an
	 * event of their own, because the replica would catch the failure.
	 */
	void applied(int number, long opNumber, ServiceStateMachine service) {
		if (opNumber > this.opNumbers[number]) {
			StoredGroup before = this.groups[number];
			this.groups[number] = new StoredGroup(number, service.snapshot());
			this.opNumbers[number] = opNumber;
			try {
				check(before, this.groups[number]);
			}
			catch (InvariantViolation ex) {
				this.deployment.fail(ex);
			}
		}
	}

	private void check(StoredGroup before, StoredGroup now) {
		if (now.size(ShardTrees.DECISIONS) > before.size(ShardTrees.DECISIONS)) {
			this.deployment.count(Situation.DECISION);
		}
		if (now.differsIn(Blobs.MAP, before)) {
			long bytes = now.sizeBytes((tree) -> !tree.startsWith(Transactions.PREFIX));
			long quotaBytes = this.deployment.group(now.number()).quotaBytes();
			InvariantViolation.check(bytes <= quotaBytes, "S20-QUOTA", "group %d has %d bytes, but its quota is %d",
					now.number(), bytes, quotaBytes);
		}
		if (now.differsIn(Ownership.SLOTS, before)) {
			checkMove(before, now);
		}
		if (now.differsIn(Ownership.LOCKED, before)) {
			checkReleasedSlots(before, now);
		}
		else if (now.differsIn(ShardTrees.LOCKS, before)) {
			this.deployment.count(Situation.SHARED_LOCK);
		}
		if (now.differsIn(Ledger.LISTS, before) || now.differsIn(Ledger.GLOBAL, before)) {
			for (String key : names()) {
				if (!Arrays.equals(before.storedList(key), now.storedList(key)) && ownerOf(key) == now) {
					checkAppend(key, now.list(key));
				}
			}
		}
		this.incomplete.forEach((token, keys) -> keys.forEach((key) -> InvariantViolation.check(isLocked(key),
				"S20-ATOMIC", "token %d has taken effect, but %s neither has it nor is locked", token, key)));
		this.events.applied(before, now);
	}

	private void checkMove(StoredGroup before, StoredGroup now) {
		long[] old = before.versions();
		long[] versions = now.versions();
		for (int slot = 0; slot < Partition.SLOTS; slot++) {
			if (versions[slot] != old[slot]) {
				checkOneOwner(slot, Math.max(old[slot], versions[slot]));
			}
		}
		this.slots.forEach((key, slot) -> {
			if (versions[slot] > old[slot]) {
				this.deployment.count(Situation.PARTITION_MOVED);
				StoredGroup source = ownerOf(slot, now);
				Ownership.Holder move = source.ownership().holderOf(Partition.slotPrefix(slot));
				long lockedAtNanos = (move != null) ? move.timeNanos() : 0;
				Map<String, ByteBuffer> expected = source.entriesOf(slot, lockedAtNanos);
				Map<String, ByteBuffer> moved = now.entriesOf(slot, lockedAtNanos);
				// The receiver may be clearing or rebuilding an index that it does not
				// serve, even one that the source does not have
				for (String index : Stream.of(source, now)
					.flatMap((it) -> it.indexesIncompleteIn(now).stream())
					.toList()) {
					Stream.of(expected, moved)
						.forEach((entries) -> entries.keySet().removeIf((entry) -> entry.startsWith(index + " ")));
				}
				InvariantViolation.check(moved.equals(expected), "S20-ONE-OWNER",
						"the slot of %s has moved to group %d with the entries %s, but had %s", key, now.number(),
						moved.keySet(), expected.keySet());
			}
		});
	}

	private void checkReleasedSlots(StoredGroup before, StoredGroup now) {
		for (Cursor cursor = before.ownership().locked().cursor(null, null); cursor.next();) {
			byte[] prefix = cursor.key();
			if (Partition.isSlot(prefix) && !now.ownership().locked().contains(prefix)) {
				checkOneOwner(Partition.slotOf(prefix), 1);
			}
		}
	}

	/**
	 * A group that has yet to learn that a slot has moved away must still have it locked.
	 */
	private void checkOneOwner(int slot, long minVersion) {
		StoredGroup owner = ownerOf(slot, null);
		InvariantViolation.check(owner.version(slot) >= minVersion, "S20-ONE-OWNER", "no group owns slot %d", slot);
		for (StoredGroup group : this.groups) {
			InvariantViolation.check(
					group == owner || group.version(slot) == 0
							|| (group.isLockedByMove(slot) && group.version(slot) < owner.version(slot)),
					"S20-ONE-OWNER", "the groups %d and %d both serve slot %d", group.number(), owner.number(), slot);
		}
	}

	private void checkAppend(String key, List<Integer> list) {
		List<Integer> old = list(key);
		InvariantViolation.check(list.size() == old.size() + 1 && list.subList(0, old.size()).equals(old), "S20-ATOMIC",
				"%s has changed from %s to %s", key, old, list);
		int token = list.get(old.size());
		if (this.tokens.add(token)) {
			this.incomplete.put(token, new ArrayList<>(this.history.listsOf(token)));
		}
		List<String> missing = this.incomplete.get(token);
		InvariantViolation.check(missing != null && missing.remove(key), "S20-ATOMIC",
				"token %d has been appended to %s once too often", token, key);
		this.incomplete.remove(token, List.of());
		this.lists.put(key, list);
	}

	/**
	 * Return the names of all lists.
	 */
	List<String> names() {
		return Stream.concat(this.slots.keySet().stream(), Stream.of(Ledger.GLOBAL)).toList();
	}

	boolean isLocked(String key) {
		return !key.equals(Ledger.GLOBAL) && ownerOf(key).ownership().isLocked(Partition.of(key));
	}

	StoredGroup ownerOf(String key) {
		Integer slot = this.slots.get(key);
		return (slot != null) ? ownerOf(slot, null) : this.groups[0];
	}

	private StoredGroup ownerOf(int slot, @Nullable StoredGroup except) {
		StoredGroup owner = this.groups[(except == this.groups[0]) ? 1 : 0];
		for (StoredGroup group : this.groups) {
			if (group != except && group.version(slot) > owner.version(slot)) {
				owner = group;
			}
		}
		return owner;
	}

	StoredGroup group(int number) {
		return this.groups[number];
	}

	long opNumber(int number) {
		return this.opNumbers[number];
	}

	List<Integer> list(String key) {
		return this.lists.getOrDefault(key, List.of());
	}

	boolean hasTakenEffect(int token) {
		return this.tokens.contains(token);
	}

}
