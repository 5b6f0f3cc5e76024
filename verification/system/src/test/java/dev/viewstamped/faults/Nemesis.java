package dev.viewstamped.faults;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.LocalGroup;

/**
 * Injects random faults into a {@link LocalGroup}, within the limits of its storage mode.
 * The name is Jepsen's. Faults are dealt like cards, so each occurs once before any
 * repeats. The seed determines their order and duration, but not the timing of the
 * processes.
 */
final class Nemesis {

	/** Ample time for the backups to choose a new primary. */
	private static final int FAILOVER_MILLIS = 3000;

	private static final int OVERLOADING_CLIENTS = 150;

	/** Limits the group to 20 of these writes a second. */
	private static final int OVERLOAD_WORK_MILLIS = 50;

	private final LocalGroup group;

	private final GroupDriver driver;

	private final LedgerClients clients;

	private final Random random;

	private final List<Card> cards = new ArrayList<>();

	private final List<Card> deck = new ArrayList<>();

	Nemesis(LocalGroup group, GroupDriver driver, LedgerClients clients, boolean durable, long seed) {
		this.group = group;
		this.driver = driver;
		this.clients = clients;
		this.random = new Random(seed);
		add(Kind.PARTITION, "isolate the primary", (primary, backup) -> isolate(primary, () -> {
			Thread.sleep(FAILOVER_MILLIS);
			hold();
		}));
		// Even the shortest run tries the classic way to lose a write
		this.deck.add(this.cards.get(0));
		add(Kind.KILL, "kill the primary", (primary, backup) -> kill(primary));
		add(Kind.KILL, "kill a backup", (primary, backup) -> kill(backup));
		add(Kind.PAUSE, "pause the primary", (primary, backup) -> pause(primary));
		add(Kind.PAUSE, "pause a backup", (primary, backup) -> pause(backup));
		add(Kind.PAUSE, "pause the primary and a backup", (primary, backup) -> pause(primary, backup));

		add(Kind.PARTITION, "isolate a backup", (primary, backup) -> isolate(backup, this::hold));
		add(Kind.PARTITION, "isolate a backup, and kill the primary", (primary, backup) -> isolate(backup, () -> {
			hold();
			kill(primary);
		}));
		add(Kind.PARTITION, "cut the link from the primary to a backup", (primary, backup) -> cut(primary, backup));
		add(Kind.PARTITION, "cut the link from a backup to the primary", (primary, backup) -> cut(backup, primary));
		add(Kind.OVERLOAD, "overload", (primary, backup) -> overload(this::hold));
		add(Kind.OVERLOAD, "overload, and kill the primary", (primary, backup) -> overload(() -> {
			hold();
			kill(primary);
		}));
		add(Kind.ROLLOUT, "restart each replica in turn", (primary, backup) -> rollOut());
		if (durable) {
			add(Kind.KILL, "kill all replicas", (primary, backup) -> kill(0, 1, 2));
		}
	}

	private void add(Kind kind, String description, Action action) {
		this.cards.add(new Card(kind, description, action));
	}

	/**
	 * Inject the next fault into a healthy group, and end it.
	 */
	Fault injectNext() throws Exception {
		if (this.deck.isEmpty()) {
			this.deck.addAll(this.cards);
			Collections.shuffle(this.deck, this.random);
		}
		Card card = this.deck.remove(0);
		int primary = this.driver.awaitPrimary();
		int backup = (primary + 1 + this.random.nextInt(LocalGroup.MEMBERS - 1)) % LocalGroup.MEMBERS;
		long startNanos = System.nanoTime();
		card.action().run(primary, backup);
		return new Fault(card.kind(), card.description(), startNanos, System.nanoTime());
	}

	/**
	 * Let a fault last for a while, which may be shorter or longer than a failover and a
	 * lock's lease.
	 */
	private void hold() throws InterruptedException {
		Thread.sleep(500 + this.random.nextInt(6000));
	}

	private void kill(int... ids) throws Exception {
		for (int id : ids) {
			this.group.process(id).kill();
		}
		hold();
		for (int id : ids) {
			this.group.restart(id);
		}
	}

	private void pause(int... ids) throws Exception {
		for (int id : ids) {
			this.group.process(id).signal("STOP");
		}
		hold();
		for (int id : ids) {
			this.group.process(id).signal("CONT");
		}
	}

	private void isolate(int id, Step meanwhile) throws Exception {
		this.group.relay().cutOff(id);
		meanwhile.run();
		this.group.relay().cutOff(null);
	}

	private void cut(int from, int to) throws InterruptedException {
		this.group.relay().cut(from, to);
		hold();
		this.group.relay().healLinks();
	}

	private void overload(Step meanwhile) throws Exception {
		try (GroupDriver load = new GroupDriver(this.group)) {
			for (int client = 0; client < OVERLOADING_CLIENTS; client++) {
				int replica = client % LocalGroup.MEMBERS;
				load.repeat(Duration.ofMillis(100), () -> this.clients.write(replica, OVERLOAD_WORK_MILLIS));
			}
			meanwhile.run();
			load.finishLoad();
		}
	}

	private void rollOut() throws Exception {
		for (int id = 0; id < LocalGroup.MEMBERS; id++) {
			this.group.process(id).stop();
			this.group.restart(id);
			this.driver.awaitAllNormal();
		}
	}

	enum Kind {

		KILL, PAUSE, PARTITION, OVERLOAD, ROLLOUT

	}

	/**
	 * A fault that has ended. A process that was killed is then starting again.
	 */
	record Fault(Kind kind, String description, long startNanos, long endNanos) {
	}

	private record Card(Kind kind, String description, Action action) {
	}

	private interface Action {

		void run(int primary, int backup) throws Exception;

	}

	private interface Step {

		void run() throws Exception;

	}

}
