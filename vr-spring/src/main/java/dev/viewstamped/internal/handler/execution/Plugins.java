package dev.viewstamped.internal.handler.execution;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

import dev.viewstamped.internal.map.EntryObserver;
import dev.viewstamped.internal.protocol.state.Tree;
import org.jspecify.annotations.Nullable;

/**
 * The hooks that features such as timers register with a {@link ServiceStateMachine}
 * before the replica starts. A plug-in is called only for the commands that use it.
 */
public final class Plugins {

	private final Map<String, AttachedEntries> attached = new ConcurrentHashMap<>();

	private final List<String> backlogs = new CopyOnWriteArrayList<>();

	private volatile Transactions transactions = Transactions.NONE;

	private volatile @Nullable CommandScheduler scheduler;

	private volatile @Nullable Deduplicator deduplicator;

	private volatile @Nullable Publisher publisher;

	private volatile @Nullable ChangeCapture capture;

	Plugins() {
	}

	public void setTransactions(Transactions transactions) {
		this.transactions = transactions;
	}

	public void setScheduler(CommandScheduler scheduler) {
		this.scheduler = scheduler;
	}

	public void setDeduplicator(Deduplicator deduplicator) {
		this.deduplicator = deduplicator;
	}

	public void setPublisher(Publisher publisher) {
		this.publisher = publisher;
	}

	public void setCapture(ChangeCapture capture) {
		this.capture = capture;
	}

	/**
	 * Register auxiliary entries that are locked and moved with a partitioned tree.
	 */
	public void attach(String tree, AttachedEntries entries) {
		this.attached.put(tree, entries);
	}

	/**
	 * Return what is attached to the entries of a partitioned tree, if anything.
	 */
	public @Nullable AttachedEntries attachedTo(String tree) {
		return this.attached.get(tree);
	}

	/**
	 * Register a tree of pending work that only this group can process. The group cannot
	 * be retired until the tree is empty.
	 */
	public void addBacklog(String tree) {
		this.backlogs.add(tree);
	}

	/**
	 * Return the number of entries in all trees registered with {@link #addBacklog}.
	 * @param state returns a tree by its name
	 */
	public long backlogSize(Function<String, Tree> state) {
		return this.backlogs.stream().mapToLong((tree) -> state.apply(tree).size()).sum();
	}

	Transactions transactions() {
		return this.transactions;
	}

	CommandScheduler scheduler() {
		return require(this.scheduler, CommandScheduler.class);
	}

	Deduplicator deduplicator() {
		return require(this.deduplicator, Deduplicator.class);
	}

	Publisher publisher() {
		return require(this.publisher, Publisher.class);
	}

	@Nullable EntryObserver observerOf(CallContext command) {
		ChangeCapture current = this.capture;
		return (current != null) ? current.open(command) : null;
	}

	boolean isTrigger(@Nullable String command) {
		CommandScheduler current = this.scheduler;
		return current != null && current.triggerName().equals(command);
	}

	/**
	 * Make the plug-ins discard any in-memory state that the log does not back.
	 */
	void reset() {
		this.transactions.reset();
		CommandScheduler current = this.scheduler;
		if (current != null) {
			current.reset();
		}
	}

	private static <T> T require(@Nullable T plugin, Class<T> type) {
		if (plugin == null) {
			throw new IllegalStateException("No extension of this group provides a " + type.getSimpleName());
		}
		return plugin;
	}

}
