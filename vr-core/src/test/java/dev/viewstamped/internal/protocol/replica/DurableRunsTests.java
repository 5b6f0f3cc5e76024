package dev.viewstamped.internal.protocol.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.viewstamped.Thoroughness;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.options.ReplicaLimits;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Randomized runs of durable groups with slow disks. Any number of members can crash at
 * any time, and any prefix of the pending writes can survive a crash. The simulator
 * injects more kinds of faults, while these runs concentrate on the window between a
 * write and its completion.
 */
@Tag("slow")
@Tag("thorough")
class DurableRunsTests {

	private static final long TIMEOUT_NANOS = 1000;

	private static final int RUNS = Thoroughness.runs(50);

	private static final int STEPS = 3000;

	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3, 4, 5 })
	void committedEntriesAreNeverLostOrChanged(int size) {
		for (int seed = 0; seed < RUNS; seed++) {
			Run run = new Run(size, seed);
			for (int step = 0; step < STEPS; step++) {
				run.step();
			}
			run.heal();
			assertThat(run.committed).as("commits of run %d", seed).isNotEmpty();
		}
	}

	private record Packet(int to, PeerMessage message) {

	}

	private static final class Run implements Time, EchoService {

		private final Random random;

		private final int size;

		private final @Nullable Replica[] replicas;

		private final ScriptedStorage[] disks;

		private final List<Packet> packets = new ArrayList<>();

		private final List<Viewstamp> committed = new ArrayList<>();

		private final String name;

		private long nowNanos = 1;

		private int clients;

		private int processCount;

		Run(int size, int seed) {
			this.name = "run " + seed + " of " + size;
			this.random = new Random(seed);
			this.size = size;
			this.replicas = new Replica[size];
			this.disks = new ScriptedStorage[size];
			for (int memberId = 0; memberId < size; memberId++) {
				this.disks[memberId] = new ScriptedStorage(
						new StoredState(DurableReplica.persistentState(size, 0, 0, 0), null, List.of()));
				start(memberId);
			}
		}

		void step() {
			int memberId = this.random.nextInt(this.size);
			Replica replica = this.replicas[memberId];
			int dice = this.random.nextInt(1000);
			if (replica == null) {
				if (dice < 150) {
					start(memberId);
					check(memberId);
				}
				return;
			}
			if (dice < 8) {
				crash(memberId);
			}
			else if (dice < 10 && this.size > 2 && areAllOthersHealthy(memberId)) {
				this.replicas[memberId] = null;
				this.disks[memberId] = new ScriptedStorage();
			}
			else if (dice < 100) {
				tick(memberId, replica);
			}
			else if (dice < 200) {
				register(replica);
			}
			else if (dice < 400 && !this.disks[memberId].isComplete()) {
				replica.onStored(this.disks[memberId].complete());
				replica.flush();
			}
			else {
				memberId = deliverAny();
			}
			check(memberId);
		}

		/** Stop injecting faults and let the group converge. */
		void heal() {
			for (int memberId = 0; memberId < this.size; memberId++) {
				if (this.replicas[memberId] == null) {
					start(memberId);
				}
			}
			for (int round = 0; round < 400; round++) {
				for (int memberId = 0; memberId < this.size; memberId++) {
					Replica replica = replica(memberId);
					tick(memberId, replica);
					if (round == 300) {
						register(replica);
					}
					while (!this.disks[memberId].isComplete()) {
						replica.onStored(this.disks[memberId].complete());
					}
					replica.flush();
				}
				List<Packet> due = List.copyOf(this.packets);
				this.packets.clear();
				due.forEach(this::deliver);
				IntStream.range(0, this.size).forEach(this::check);
			}
			for (int memberId = 0; memberId < this.size; memberId++) {
				ReplicaReport report = replica(memberId).report();
				assertThat(report.status()).as(this.name).isEqualTo(Status.NORMAL);
				assertThat(report.appliedNumber()).as(this.name).isEqualTo(this.committed.size());
				assertThat(report.opNumber()).as(this.name).isEqualTo(this.committed.size());
			}
		}

		private Replica replica(int memberId) {
			Replica replica = this.replicas[memberId];
			if (replica == null) {
				throw new AssertionError("Member " + memberId + " is down");
			}
			return replica;
		}

		private boolean areAllOthersHealthy(int memberId) {
			for (int other = 0; other < this.size; other++) {
				Replica replica = this.replicas[other];
				if (other != memberId && (replica == null || replica.report().status() != Status.NORMAL
						|| !this.disks[other].isComplete())) {
					return false;
				}
			}
			return true;
		}

		private void start(int memberId) {
			ReplicaOptions options = new ReplicaOptions(memberId, new UUID(0, ++this.processCount),
					DurableReplica.configuration(this.size), false,
					new ReplicaTiming(TIMEOUT_NANOS / 10, TIMEOUT_NANOS, false),
					new ReplicaLimits(20, 5, 1 << 16, 10, 1000, 1 << 16, 0, 1 << 16, 2_000_000_000),
					Checkpointing.never());
			Network network = new Network() {
				@Override
				public void send(int to, PeerMessage message) {
					Run.this.packets.add(new Packet(to, message));
				}

				@Override
				public void reply(long origin, ClientMessage message) {
				}
			};
			Replica replica = new Replica(options, network, this, new Random(this.random.nextLong()), this,
					Checkpointing.directExecutor(), this.disks[memberId]);
			this.replicas[memberId] = replica;
			replica.start();
			replica.flush();
		}

		private void crash(int memberId) {
			this.replicas[memberId] = null;
			this.disks[memberId] = this.disks[memberId].crash(this.random.nextInt(4));
		}

		private void tick(int memberId, Replica replica) {
			this.nowNanos += TIMEOUT_NANOS / 40;
			replica.tick();
			replica.flush();
		}

		private void register(Replica replica) {
			if (replica.report().role() == Role.PRIMARY) {
				replica.onClientMessage(5, new Request(DurableReplica.GROUP, new UUID(1, ++this.clients), 0, 0, 0, 1,
						Operation.REGISTER, new byte[0]));
				replica.flush();
			}
		}

		/**
		 * Deliver a packet, with random loss, duplication and reordering.
		 * @return the only member that may have received a message
		 */
		private int deliverAny() {
			if (this.packets.isEmpty()) {
				return 0;
			}
			int index = (this.random.nextInt(10) < 8) ? 0 : this.random.nextInt(this.packets.size());
			Packet packet = this.packets.get(index);
			if (this.random.nextInt(50) > 0) {
				this.packets.remove(index);
			}
			if (this.random.nextInt(50) > 0) {
				deliver(packet);
			}
			return packet.to();
		}

		private void deliver(Packet packet) {
			Replica replica = this.replicas[packet.to()];
			if (replica != null) {
				replica.onMessage(packet.message());
				replica.flush();
			}
		}

		private void check(int memberId) {
			Replica replica = this.replicas[memberId];
			if (replica != null) {
				ReplicaReport report = replica.report();
				if (report.status() == Status.STOPPED) {
					throw new AssertionError(this.name + ": " + report.condition());
				}
				check(ReplicaInternals.of(replica), report.commitNumber());
			}
		}

		private void check(ReplicaInternals inside, long commitNumber) {
			for (long op = Math.max(1, Math.min(commitNumber, this.committed.size()) - 3); op <= commitNumber; op++) {
				Entry entry = inside.entry(op);
				if (op > this.committed.size()) {
					this.committed.add(entry.viewstamp());
				}
				Viewstamp committed = this.committed.get(Math.toIntExact(op - 1));
				if (!committed.equals(entry.viewstamp())) {
					throw new AssertionError(this.name + ": " + committed + " became " + entry.viewstamp());
				}
			}
		}

		@Override
		public long monotonicNanos() {
			return this.nowNanos;
		}

		@Override
		public long wallClockNanos() {
			return this.nowNanos;
		}

	}

}
