package dev.viewstamped.faults;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.PartitionedMap;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedIndex;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.UniqueIndexViolationException;
import dev.viewstamped.UsesGlobalState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Sends the same random calls to an application with one group and to one that grows to
 * three, and expects the same results. The calls use every feature of partitioned maps,
 * on partitions that travel with their lock and on larger ones.
 * <p>
 * {@code -Dgroups.steps} sets the number of calls, and {@code -Dgroups.seed} determines
 * them.
 */
class GroupEquivalenceVerification {

	private static final long SEED = Long.getLong("groups.seed", System.nanoTime());

	private static final int STEPS = Integer.getInteger("groups.steps", 3000);

	private static final List<String> OWNERS = IntStream.range(0, 12).mapToObj((number) -> "owner-" + number).toList();

	private final Random random = new Random(SEED);

	private final List<Change> sent = new ArrayList<>();

	private final Map<String, Integer> failures = new TreeMap<>();

	@Test
	void severalGroupsBehaveLikeOne() {
		System.out.println("-Dgroups.seed=" + SEED);
		try (EmbeddedVrCluster one = start(); EmbeddedVrCluster several = start()) {
			for (int step = 1; step <= STEPS; step++) {
				if (step == STEPS / 4 || step == STEPS / 2) {
					several.addGroup();
				}
				if (step % 100 == 0) {
					one.clock().advance(Duration.ofHours(1));
					several.clock().advance(Duration.ofHours(1));
				}
				Function<VrOperations, Object> call = nextCall(step);
				String expected = outcome(call, one.replica(0));
				assertThat(outcome(call, several.group(step % several.groups()).replica(0))).as("step %d", step)
					.isEqualTo(expected);
				if (expected.startsWith("failed")) {
					this.failures.merge(expected, 1, Integer::sum);
				}
			}
			several.awaitBalanced();
			assertThat(several.replica(0).getBean(VrOperations.class).queryAll(new ReadAll())).hasSize(3)
				.noneMatch(List::isEmpty);
		}
		System.out.println(this.failures);
		assertThat(this.failures).containsOnlyKeys("failed with UniqueIndexViolationException");
	}

	private static EmbeddedVrCluster start() {
		EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Application.class)
			.size(1)
			.property("vr.limits.command-time", "10s")
			.property("vr.timing.request-timeout", "30s")
			.build();
		cluster.start();
		return cluster;
	}

	private Function<VrOperations, Object> nextCall(int step) {
		List<String> owners = this.random.ints(0, OWNERS.size())
			.distinct()
			.limit(1 + this.random.nextInt(3))
			.mapToObj(OWNERS::get)
			.toList();
		long seed = this.random.nextLong();
		int kind = this.random.nextInt(20);
		if (kind == 0) {
			return (vr) -> vr.queryAll(new ReadAll()).stream().flatMap(List::stream).sorted().toList();
		}
		if (kind == 1) {
			return (vr) -> vr.execute(new ChangeWithGlobal(owners, seed));
		}
		if (kind < 6) {
			return (vr) -> vr.query(new Read(owners, seed));
		}
		Change change = (kind == 6 && !this.sent.isEmpty()) ? this.sent.get(this.random.nextInt(this.sent.size()))
				: new Change("call-" + step, owners, seed);
		this.sent.add(change);
		return (vr) -> vr.execute(change);
	}

	private static String outcome(Function<VrOperations, Object> call, ApplicationContext member) {
		try {
			return call.apply(member.getBean(VrOperations.class)).toString();
		}
		catch (CommandFailedException ex) {
			return "failed with " + ((ex.getCause() instanceof UniqueIndexViolationException cause)
					? cause.getClass().getSimpleName() : ex);
		}
	}

	record Change(@IdempotencyKey String id, @PartitionKey List<String> owners,
			long seed) implements Command<List<String>> {
	}

	@UsesGlobalState
	record ChangeWithGlobal(@PartitionKey List<String> owners, long seed) implements Command<List<String>> {
	}

	record Tick(@PartitionKey List<String> owners) implements Command<Void> {
	}

	record Read(@PartitionKey List<String> owners, long seed) implements Query<List<String>> {
	}

	record ReadAll() implements Query<List<String>> {
	}

	record NoteKey(String owner, int number) {
	}

	record Note(int code, List<String> tags, String text) {
	}

	@EnableAutoConfiguration
	@Import(Notes.class)
	static class Application {

	}

	static class Notes {

		private final PartitionedMap<NoteKey, Note> notes;

		private final ReplicatedIndex<Integer, NoteKey, Note> byCode;

		private final ReplicatedIndex<String, NoteKey, Note> byTag;

		private final PartitionedMap<NoteKey, UUID> timers;

		private final PartitionedMap<String, Long> ticks;

		private final ReplicatedValue<Long> changes;

		Notes(ReplicatedState state) {
			this.notes = state.partitionedMap("notes", NoteKey.class, Note.class);
			this.byCode = this.notes.uniqueIndex("code", Integer.class, Note::code);
			this.byTag = this.notes.multiIndex("tag", String.class, Note::tags);
			this.timers = state.partitionedMap("timers", NoteKey.class, UUID.class);
			this.ticks = state.partitionedMap("ticks", String.class, Long.class);
			this.changes = state.value("changes", Long.class, 0L);
		}

		@ReplicatedCommand
		List<String> change(Change command, CommandContext context) {
			return change(command.owners(), new Random(command.seed()), context);
		}

		@ReplicatedCommand
		List<String> change(ChangeWithGlobal command, CommandContext context) {
			this.changes.set(this.changes.get() + 1);
			return change(command.owners(), new Random(command.seed() + this.changes.get()), context);
		}

		@ReplicatedCommand
		void tick(Tick command) {
			command.owners().forEach((owner) -> this.ticks.merge(owner, 1L, Long::sum));
		}

		@ReplicatedQuery
		List<String> read(Read query) {
			Random random = new Random(query.seed());
			return query.owners().stream().map((owner) -> read(pick(owner, random), random)).toList();
		}

		@ReplicatedQuery
		List<String> read(ReadAll query) {
			return Stream
				.concat(this.notes.entries().map((entry) -> entry.getKey() + "=" + entry.getValue().hashCode()),
						this.ticks.entries().map(String::valueOf))
				.toList();
		}

		private List<String> change(List<String> owners, Random random, CommandContext context) {
			List<String> results = new ArrayList<>();
			for (int i = random.nextInt(8); i >= 0; i--) {
				NoteKey key = pick(owners.get(random.nextInt(owners.size())), random);
				// Between two steps of the clock, so that real time makes no difference
				Duration delay = Duration.ofMinutes(30).plusHours(random.nextInt(10));
				Note note = new Note(random.nextInt(1000), new ArrayList<>(List.of("t" + random.nextInt(5))),
						"x".repeat(random.nextInt(100)));
				switch (random.nextInt(10)) {
					case 0, 1 -> this.notes.put(key, note);
					case 2 -> this.notes.put(key, note, delay);
					case 3 -> this.notes.remove(key);
					case 4 -> Optional.ofNullable(this.notes.get(key))
						.ifPresent((stored) -> stored.tags().set(0, note.tags().get(0)));
					case 5 -> this.timers.put(key, context.schedule(context.time().plus(delay),
							new Tick(List.of(key.owner(), OWNERS.get(random.nextInt(OWNERS.size()))))));
					case 6 ->
						results.add(String.valueOf(Optional.ofNullable(this.timers.get(key)).map(context::cancel)));
					default -> results.add(read(key, random));
				}
			}
			return results;
		}

		/**
		 * Half of the owners have few keys, so that their partitions stay small.
		 */
		private static NoteKey pick(String owner, Random random) {
			return new NoteKey(owner, random.nextInt((OWNERS.indexOf(owner) % 2 == 0) ? 5 : 200));
		}

		private String read(NoteKey key, Random random) {
			String owner = key.owner();
			return String.valueOf(switch (random.nextInt(7)) {
				case 0 -> this.notes.get(key);
				case 1 -> this.notes.partition(owner).map(Map.Entry::getKey).map(NoteKey::number).toList();
				case 2 -> this.notes.range(new NoteKey(owner, 0), key).descending().page(null, 3);
				case 3 -> this.byTag.inPartition(owner).equalTo("t" + random.nextInt(5)).keys().toList();
				case 4 -> this.byCode.inPartition(owner).range(random.nextInt(1000), null).values().limit(3).toList();
				case 5 -> this.byCode.inPartition(owner).all().descending().keys().limit(3).toList();
				default -> this.ticks.get(owner);
			});
		}

	}

}
