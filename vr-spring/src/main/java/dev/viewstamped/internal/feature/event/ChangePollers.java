package dev.viewstamped.internal.feature.event;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.group.GroupCalls;
import dev.viewstamped.internal.group.SeveralGroups.Group;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.spi.thread.Worker;
import dev.viewstamped.internal.thread.GroupThreads;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@link RemoteChanges} for each group of which this process is not a member, on one
 * thread per group. With a single group, only clients have such a thread.
 */
final class ChangePollers {

	private final GroupCalls calls;

	private final ReplicatedMaps maps;

	private final GroupThreads threads;

	private final boolean client;

	private final RecentChanges recent;

	/** The running threads, by the number of their group. */
	private final Map<Integer, Worker> workers = new HashMap<>();

	private boolean stopped;

	ChangePollers(GroupCalls calls, ReplicatedMaps maps, RecentChanges recent, GroupThreads threads, boolean client) {
		this.calls = calls;
		this.maps = maps;
		this.threads = threads;
		this.client = client;
		this.recent = recent;
	}

	synchronized void start() {
		if (this.client) {
			start(0, () -> changesOf(0, this.calls.routed()).pollWhile(() -> true));
		}
		this.calls.groups().addListener(this::followNewGroups);
		followNewGroups();
	}

	private synchronized void followNewGroups() {
		for (Group group : this.calls.groups().groups()) {
			int number = group.number();
			if (number != this.recent.rings().own().group() && !this.workers.containsKey(number)) {
				start(number, () -> follow(number));
			}
		}
	}

	/**
	 * Poll the group with the given number, and then any later group that reuses it. One
	 * thread does both, because their ring buffer must have a single writer.
	 */
	private void follow(int number) throws InterruptedException {
		for (Group group = nextGroup(number); group != null; group = nextGroup(number)) {
			UUID id = group.id();
			changesOf(number, this.calls.to(group))
				.pollWhile(() -> find(number).filter((listed) -> listed.id().equals(id)).isPresent());
		}
	}

	/**
	 * Return the group that now has the given number. If there is none, unregister the
	 * polling thread for that number, which is about to end.
	 */
	private synchronized @Nullable Group nextGroup(int number) {
		Group group = find(number).orElse(null);
		if (group == null) {
			this.workers.remove(number);
		}
		return group;
	}

	private Optional<Group> find(int number) {
		return this.calls.groups().groups().stream().filter((group) -> group.number() == number).findFirst();
	}

	/**
	 * Create the polling loop for a group. The loop also triggers the discovery of other
	 * groups, which a client that only listens would otherwise never learn of.
	 */
	private RemoteChanges changesOf(int number, VrOperations operations) {
		return new RemoteChanges(this.recent.rings().of(number), this.recent.observed(), this.maps, operations,
				this.calls.groups()::follow, System::nanoTime);
	}

	private void start(int number, Worker.Task polling) {
		if (this.stopped) {
			return;
		}
		Worker worker = new Worker(this.threads, (number == 0) ? "event-poll" : "event-poll-" + number);
		this.workers.put(number, worker);
		worker.startResuming(polling);
	}

	/**
	 * Interrupt the threads. They run no code of the application, and end at once.
	 */
	synchronized void stop() {
		this.stopped = true;
		this.workers.values().forEach(Worker::stop);
	}

}
