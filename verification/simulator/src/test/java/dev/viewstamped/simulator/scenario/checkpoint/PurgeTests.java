package dev.viewstamped.simulator.scenario.checkpoint;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.simulator.disk.SimulatedDirectory;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.story.CheckpointsEvery;
import dev.viewstamped.simulator.story.Story;
import dev.viewstamped.simulator.story.WitnessStories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static dev.viewstamped.simulator.scenario.Members.D;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Overwritten data that stays on disk. A quiet group takes no checkpoints, so its journal
 * keeps every value, and its client table keeps the last replies of a client that died.
 * <p>
 * Our rule: every replica purges its files at the first entry of each period. The primary
 * appends such an entry if no client does, and acknowledges the replies of silent
 * clients. Three purges erase the data.
 */
class PurgeTests {

	/** The period of purges, in view-change timeouts. */
	private static final int PERIOD = 8;

	private static final long PERIOD_NANOS = PERIOD * 300_000_000L;

	private static final double THREE_PURGES = 3.2 * PERIOD;

	private static final String MARKER = "confidential";

	private static final String REMAINS = "files with the marker";

	private static final String MISSED = "the checkpoints after the start of a period";

	@Test
	void quietGroupErasesAndResumesFromEitherCheckpoint() {
		Story story = storeAndOverwrite(group()).later(THREE_PURGES)
			.happens((cluster) -> assertErased(cluster, A, B, C));
		story.kill(A, B, C).happens((cluster) -> {
			List<String> checkpoints = checkpoints(cluster, A);
			assertThat(checkpoints).hasSize(2);
			cluster.replica(A).machine().corrupt(checkpoints.getFirst());
			cluster.replica(B).machine().corrupt(checkpoints.getLast());
		}).restart(A, B).writes(1).restart(C).converges();
	}

	@Test
	@Tag("mutation")
	void waitingForACommandIsCaught() {
		NaiveRule.replace("nowNanos / periodNanos > this.state.log().lastTimestampNanos() / periodNanos", "false")
			.isCaughtBy(getClass(), "quietGroupErasesAndResumesFromEitherCheckpoint", REMAINS);
	}

	@Test
	@Tag("mutation")
	void keepingTheActiveSegmentIsCaught() {
		NaiveRule.replace("Objects.requireNonNull(journal()).closeSegments();", "")
			.isCaughtBy(getClass(), "quietGroupErasesAndResumesFromEitherCheckpoint", REMAINS);
	}

	@Test
	void replyToAClientThatDiedIsErased() {
		group().submit("put k0 " + MARKER)
			.succeeds()
			.submit("put k0 other")
			.succeeds()
			.restartClient()
			.later(THREE_PURGES)
			.happens((cluster) -> assertErased(cluster, A, B, C))
			.converges();
	}

	@Test
	@Tag("mutation")
	void waitingForTheClientIsCaught() {
		NaiveRule.replace("session.lastRequestNumber(), NO_PAYLOAD", "0, NO_PAYLOAD")
			.isCaughtBy(getClass(), "replyToAClientThatDiedIsErased", REMAINS);
	}

	@Test
	void witnessAndStandbyErase() {
		Story story = WitnessStories.groupOf(3)
			.with(C, MemberKind.LOG_WITNESS)
			.with(purging())
			.durable(true)
			.start()
			.join(D);
		storeAndOverwrite(story).happens((cluster) -> assertThat(filesWithMarker(cluster, D)).isNotEmpty())
			.later(THREE_PURGES)
			.happens((cluster) -> assertErased(cluster, A, B, C, D))
			.converges();
	}

	/**
	 * All members lose power a little later in each purge.
	 */
	@Test
	void powerFailuresDuringPurgesLoseNothing() {
		Story story = storeAndOverwrite(group());
		Set<Boolean> interrupted = new HashSet<>();
		for (int purge = 0; purge < 12; purge++) {
			List<String> before = new ArrayList<>();
			AtomicLong opNumber = new AtomicLong();
			story.happens((cluster) -> {
				before.addAll(checkpoints(cluster, B));
				opNumber.set(cluster.replica(B).report().opNumber());
			})
				.eventually("B purges",
						(cluster) -> cluster.replica(B).report().statistics().checkpoints().opNumber() > opNumber.get())
				.later(purge * 0.004)
				.crash(A, B, C)
				.happens(
						(cluster) -> interrupted.add(checkpoints(cluster, B).containsAll(before) && before.size() == 2))
				.restart(A, B, C)
				.later(PERIOD / 2.0);
		}
		assertThat(interrupted).contains(true);
		story.happens((cluster) -> assertErased(cluster, A, B, C)).converges();
	}

	@Test
	void replicaThatRunsOnlyForPartOfEachPeriodErases() {
		Story story = Story.group(1)
			.durable()
			.with(purging())
			.bootstrap()
			.eventually("a period has started", (cluster) -> !checkpoints(cluster, A).isEmpty())
			.submit("put k0 " + MARKER)
			.succeeds()
			.writes(2)
			.later(PERIOD / 2.0);
		for (int purge = 0; purge < 4; purge++) {
			List<String> before = new ArrayList<>();
			story.happens((cluster) -> before.addAll(checkpoints(cluster, A)))
				.crash(A)
				.later(PERIOD - 2)
				.restart(A)
				.later(2)
				.happens((cluster) -> assertThat(checkpoints(cluster, A)).as(MISSED).isNotEqualTo(before));
		}
		story.happens((cluster) -> assertErased(cluster, A)).converges();
	}

	@Test
	@Tag("mutation")
	void ignoringThePeriodOfTheStoredCheckpointIsCaught() {
		NaiveRule.replace("this.purges.onInstalled(checkpoint.opNumber(), section.timestampNanos());", "")
			.isCaughtBy(getClass(), "replicaThatRunsOnlyForPartOfEachPeriodErases", MISSED);
	}

	@Test
	@Tag("mutation")
	void waitingForAPeriodAfterEachStartIsCaught() {
		NaiveRule.replace(">= this.options.purgeCheckNanos()", ">= this.options.purgeNanos()")
			.isCaughtBy(getClass(), "replicaThatRunsOnlyForPartOfEachPeriodErases", MISSED);
	}

	@Test
	void returningMemberReceivesNoErasedEntries() {
		group().writes(1)
			.crash(C)
			.submit("put k0 " + MARKER)
			.succeeds()
			.writes(2)
			.later(THREE_PURGES)
			.restart(C)
			.later(2)
			.happens((cluster) -> assertErased(cluster, C))
			.converges();
	}

	@Test
	@Tag("mutation")
	void keepingTheLogInMemoryIsCaught() {
		NaiveRule.replace("this.state.log().truncate(obsolete); onLogTruncated(obsolete);", "")
			.isCaughtBy(getClass(), "returningMemberReceivesNoErasedEntries", REMAINS);
	}

	private static CheckpointsEvery purging() {
		return CheckpointsEvery.ops(1000).purging(PERIOD_NANOS);
	}

	private static Story group() {
		return Story.group(3).durable().with(purging()).bootstrap();
	}

	private static Story storeAndOverwrite(Story story) {
		return story.submit("put k0 " + MARKER).succeeds().writes(2).later(0.4).happens((cluster) -> {
			for (int member : new int[] { A, B, C }) {
				assertThat(filesWithMarker(cluster, member)).isNotEmpty();
			}
		});
	}

	private static void assertErased(Cluster cluster, int... members) {
		assertThat(IntStream.of(members).boxed().flatMap((member) -> filesWithMarker(cluster, member).stream()))
			.as(REMAINS)
			.isEmpty();
	}

	private static List<String> checkpoints(Cluster cluster, int member) {
		return cluster.replica(member)
			.machine()
			.files()
			.stream()
			.filter((name) -> name.startsWith("checkpoint-"))
			.toList();
	}

	private static List<String> filesWithMarker(Cluster cluster, int member) {
		SimulatedDirectory directory = cluster.replica(member).machine().directory();
		return cluster.replica(member)
			.machine()
			.files()
			.stream()
			.filter((name) -> read(directory, name).contains(MARKER))
			.toList();
	}

	private static String read(SimulatedDirectory directory, String name) {
		try {
			ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(directory.size(name)));
			directory.read(name, 0, bytes);
			return StandardCharsets.ISO_8859_1.decode(bytes.flip()).toString();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
