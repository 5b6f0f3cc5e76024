package dev.viewstamped.internal.feature.event;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.shard.ShardEntry;
import dev.viewstamped.internal.shard.Topology;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@link RemoteChanges} for each group of which this process is not a member, on one
 * thread per group. A replica of the only group therefore has none.
 */
final class ChangePollers {

	private static final Log logger = LogFactory.getLog(ChangePollers.class);

	private final ReplicaGroup group;

	private final Topology topology;

	private final RecentChanges recent;

	/** The running threads, by the number of their group. */
	private final Map<Integer, Thread> threads = new HashMap<>();

	private boolean stopped;

	ChangePollers(ReplicaGroup group, RecentChanges recent) {
		this.group = group;
		this.topology = group.partitioning().topology();
		this.recent = recent;
	}

	synchronized void start() {
		if (!this.group.hasReplica()) {
			start(0, () -> changesOf(0, this.group.operations()).pollWhile(() -> true));
		}
		this.topology.addListener((groups) -> followNewGroups());
		followNewGroups();
	}

	private synchronized void followNewGroups() {
		for (ShardEntry entry : this.topology.groups()) {
			int number = entry.number();
			if (number != this.recent.rings().own().group() && !this.threads.containsKey(number)) {
				start(number, () -> follow(number));
			}
		}
	}

	/**
	 * Poll the groups that have a number one after the other, because their ring must
	 * have a single writer.
	 */
	private void follow(int number) throws InterruptedException {
		for (ShardEntry entry = nextGroup(number); entry != null; entry = nextGroup(number)) {
			UUID id = entry.id();
			changesOf(number, this.group.operationsOf(entry))
				.pollWhile(() -> Objects.requireNonNull(this.topology.directory()).lists(number, id));
		}
	}

	/**
	 * Return the group that now has a number, or else give up the thread for it.
	 */
	private synchronized @Nullable ShardEntry nextGroup(int number) {
		ShardEntry entry = Objects.requireNonNull(this.topology.directory()).entry(number);
		if (entry == null) {
			this.threads.remove(number);
		}
		return entry;
	}

	/**
	 * A client that only listens learns from the changes that it has to look for further
	 * groups, which is what the template's router does.
	 */
	private RemoteChanges changesOf(int number, VrOperations operations) {
		return new RemoteChanges(this.recent.rings().of(number), this.recent.observed(), this.group.maps(), operations,
				this.group.template()::router, System::nanoTime);
	}

	private void start(int number, Polling polling) {
		if (this.stopped) {
			return;
		}
		Thread thread = this.group.threads().newThread((number == 0) ? "event-poll" : "event-poll-" + number, () -> {
			try {
				polling.run();
			}
			catch (InterruptedException ex) {
				logger.debug("Event delivery stopped because the application is shutting down");
			}
		});
		this.threads.put(number, thread);
		thread.start();
	}

	/**
	 * Interrupt the threads. They run no code of the application, and end at once.
	 */
	synchronized void stop() {
		this.stopped = true;
		this.threads.values().forEach(Thread::interrupt);
	}

	@FunctionalInterface
	private interface Polling {

		void run() throws InterruptedException;

	}

}
