package dev.viewstamped.internal.map;

import java.util.BitSet;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

import dev.viewstamped.internal.map.key.Partition;
import org.jspecify.annotations.Nullable;

/**
 * The parts of the application's state that a command, query or read may use. The same
 * rules apply with any number of groups, so that a test with one group finds a violation.
 */
public final class Scope {

	/**
	 * Allows only the global state: for calls without partition keys, and local reads.
	 */
	public static final Scope GLOBAL = of(Footprint.GLOBAL, (_) -> null);

	/** The scope of a read in a group that does not have the global state. */
	public static final Scope NONE = of(Footprint.NONE);

	private static final int LISTED_PARTITIONS = 5;

	private final Footprint footprint;

	private final @Nullable BitSet slots;

	private final boolean page;

	private final Function<Partition, @Nullable StateView> remoteViews;

	private Scope(Footprint footprint, @Nullable BitSet slots, boolean page,
			Function<Partition, @Nullable StateView> remoteViews) {
		this.footprint = footprint;
		this.slots = slots;
		this.page = page;
		this.remoteViews = remoteViews;
	}

	public static Scope of(Footprint footprint) {
		return (footprint == Footprint.GLOBAL) ? GLOBAL : of(footprint, (_) -> null);
	}

	/**
	 * Return the scope of a transaction.
	 * @param footprint what the call has declared
	 * @param remoteViews returns the view of the group that owns a partition, or
	 * {@code null} for the local group
	 */
	public static Scope of(Footprint footprint, Function<Partition, @Nullable StateView> remoteViews) {
		return new Scope(footprint, null, false, remoteViews);
	}

	/**
	 * Return the scope of one group's part of a {@code queryAll} call.
	 * @param slots the slots that the part reads
	 * @param page whether the slots are one page of {@code queryAllInPages}
	 */
	public static Scope ofSlots(BitSet slots, boolean page) {
		return new Scope(Footprint.NONE, slots, page, (_) -> null);
	}

	boolean isPage() {
		return this.page;
	}

	public Footprint footprint() {
		return this.footprint;
	}

	/**
	 * Check that the call may use the global state.
	 * @param subject what the call is about to use
	 * @throws IllegalStateException if it may not
	 */
	public void checkGlobal(Object subject, StateView view) {
		if (this.footprint.global()) {
			return;
		}
		String problem;
		if (this.slots != null) {
			problem = "'%s' was sent with queryAll, which reads only partitioned maps. Read it with another query"
				.formatted(view.callName());
		}
		else if (view.callName() == null) {
			problem = "only group 0 has that state. Read it in a @ReplicatedQuery method";
		}
		else {
			problem = "'%s' declares only partitions. Annotate its handler with @UsesGlobalState, or use a partitioned map"
				.formatted(view.callName());
		}
		throw new IllegalStateException("The %s belongs to the global state, but %s".formatted(subject, problem));
	}

	/**
	 * Return the view through which the call uses a partition.
	 * @param subject describes what the call is about to use
	 * @return the view of the group that owns the partition
	 * @throws IllegalStateException if the call may not use the partition
	 */
	public StateView viewOf(Partition partition, Object subject, StateView view) {
		if (this.slots != null) {
			return this.slots.get(partition.slot()) ? view : view.empty();
		}
		if (!this.footprint.partitions().contains(partition)) {
			throw new IllegalStateException("The %s cannot be used, because %s".formatted(subject,
					(view.callName() == null)
							? "VrOperations.read does not reach partitioned maps. "
									+ "Read it in a @ReplicatedQuery method that has a @PartitionKey"
							: "'%s' declares %s. Pass the partition key in a parameter or component with @PartitionKey"
								.formatted(view.callName(), describePartitions())));
		}
		StateView remote = this.remoteViews.apply(partition);
		return (remote != null) ? remote : view;
	}

	/**
	 * Return the slots that an operation across partitions reads.
	 * @throws IllegalStateException if the call is not a part of {@code queryAll}
	 */
	BitSet slots(String operation, TypedMap<?, ?> map) {
		if (this.slots == null) {
			throw new IllegalStateException(("%s spans several partitions of the partitioned map '%s'. Read one "
					+ "partition with partition(key), or send a query with VrOperations.queryAll")
				.formatted(operation, map.name()));
		}
		return this.slots;
	}

	/**
	 * Describe a partition with its key type, as keys of different types can look alike.
	 */
	private static String describe(Partition partition) {
		Object key = partition.key();
		return "'" + partition + "'" + ((key != null) ? " (" + key.getClass().getSimpleName() + ")" : "");
	}

	private String describePartitions() {
		Set<Partition> partitions = this.footprint.partitions();
		return partitions.isEmpty() ? "no partition"
				: partitions.stream()
					.limit(LISTED_PARTITIONS)
					.map(Scope::describe)
					.collect(Collectors.joining(", ", "only ", (partitions.size() > LISTED_PARTITIONS)
							? " and %s more".formatted(partitions.size() - LISTED_PARTITIONS) : ""));
	}

}
