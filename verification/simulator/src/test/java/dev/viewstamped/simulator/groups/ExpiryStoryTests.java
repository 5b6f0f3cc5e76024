package dev.viewstamped.simulator.groups;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import dev.viewstamped.CommandResult;
import dev.viewstamped.QueryResult;
import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.simulator.groups.GroupsStory.Hold;
import dev.viewstamped.simulator.groups.Ledger.Seen;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static dev.viewstamped.simulator.groups.GroupsStory.V;
import static dev.viewstamped.simulator.groups.GroupsStory.W;
import static dev.viewstamped.simulator.groups.GroupsStory.X;
import static dev.viewstamped.simulator.groups.GroupsStory.Y;
import static dev.viewstamped.simulator.groups.GroupsStory.Z;
import static dev.viewstamped.simulator.groups.GroupsStory.tell;
import static dev.viewstamped.simulator.groups.GroupsStory.tellDurable;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Stories of entries that expire while the clocks of the groups differ. The first token
 * of a story leaves a note that lasts for 152 ms. {@link GroupsMutationTests} runs each
 * story with a simpler rule.
 */
@DisabledIfSystemProperty(named = "seed", matches = ".+")
@Tag("thorough")
class ExpiryStoryTests {

	private static final List<Integer> SINGLE = List.of(1, 1);

	/** The command that removes expired entries, and so hides that they could return. */
	private static final String REMOVAL = "vr.maps.batch";

	private static final String COMMIT = "vr.group.commit";

	@Test
	void clockOfTheCoordinatorExpiresNothingInAnotherGroup() {
		tell(SINGLE, 2, (story) -> {
			story.advanceClocks(0, 1000);
			story.await(story.write(Y));
			story.await(story.write(X, Y));
			story.await(story.write(Y));
		});
	}

	@Test
	void clockOfTheCoordinatorRevivesNothingInAnotherGroup() {
		tell(SINGLE, 2, (story) -> {
			story.holdAll(REMOVAL);
			story.advanceClocks(1, 1000);
			story.await(story.write(Y));
			story.runFor(200);
			story.await(story.write(Y));
			story.await(story.look(X, Y));
		});
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1 })
	void timeToLiveFromATransactionRunsOnTheClockOfTheOwner(int ahead) {
		tell(SINGLE, 2, (story) -> {
			story.advanceClocks(ahead, 1000);
			story.await(story.write(X, Y));
			story.runFor(100);
			assertThat(briefNotes(story, Y)).containsExactly(1);
			story.runFor(100);
			assertThat(briefNotes(story, Y)).isEmpty();
		});
	}

	@Test
	void expiredEntryStaysExpiredInAGroupWhoseClockIsBehind() {
		tell(SINGLE, 1, (story) -> {
			story.holdAll(REMOVAL);
			story.advanceClocks(0, 5000);
			story.await(story.write(Y));
			story.runFor(200);
			assertThat(briefNotes(story, Y)).isEmpty();
			story.group(1).start();
			story.until(() -> story.committed().ownerOf(Y).number() == 1);
			story.await(story.write(Y));
		});
	}

	/**
	 * The transaction sees the note, and could renew it.
	 */
	@Test
	void entryDoesNotExpireWhileItsPartitionIsLocked() {
		tell(SINGLE, 2, (story) -> {
			story.await(story.write(Y));
			Hold commit = story.holdAll(COMMIT);
			story.write(X, Y);
			commit.await();
			story.runFor(200);
			story.await(story.write(Z));
			story.await(story.calls().lookStale(story.client(), List.of(Y)));
		});
	}

	/**
	 * The query waits for a lock, and then reads through the next one.
	 */
	@Test
	void queryThatPrecedesALockSeesNoLaterExpiry() {
		tell(List.of(1, 3), 2, (story) -> {
			Hold first = story.holdNext(COMMIT);
			story.await(story.write(V, W));
			first.await();
			story.await(story.write(Y));
			story.calls().scan(story.client());
			story.runFor(5);
			story.holdNext(COMMIT);
			story.await(story.write(X, Y));
			story.runFor(Ledger.lifeOfBriefNote(2).toMillis() + 50);
			first.release();
			story.runFor(50);
		});
	}

	/**
	 * The last log entry is older than the expiry, and nothing else appends one.
	 */
	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 2 })
	void linearizableQuerySeesAnExpiryDuringAnOutage(int member) {
		tellDurable(List.of(3), 1, (story) -> {
			story.holdAll(REMOVAL);
			story.await(story.write(Y));
			story.group(0).stop();
			story.runFor(29_000);
			story.group(0).start();
			story.until(() -> story.group(0).members().stream().anyMatch(SimulatedMember::isPrimary));
			assertThat(briefNotesAt(story, story.group(0).members().get(member).application())).isEmpty();
		});
	}

	/**
	 * The primary gets its view back before it knows the time.
	 */
	@Test
	void linearizableQueryAfterAnOutageWaitsForTheClocks() {
		tellDurable(List.of(3), 1, (story) -> {
			story.holdAll(REMOVAL);
			story.await(story.write(Y));
			story.group(0).stop();
			story.runFor(29_000);
			Hold clocks = story.hold((packet) -> packet.message() instanceof Pong);
			story.group(0).start();
			story.until(() -> story.group(0).members().stream().anyMatch(SimulatedMember::isPrimary));
			CompletableFuture<QueryResult<Seen>> call = story.calls()
				.look(story.primary(0).application(), List.of(Y), true);
			story.runFor(30);
			clocks.release();
			story.await(call);
			assertThat(call.join().value().contents().get(0).briefNotes()).isEmpty();
		});
	}

	@Test
	void queryThatWaitsForTheTimeToAdvanceSurvivesAFailover() {
		tellDurable(List.of(3), 1, (story) -> {
			story.holdAll(REMOVAL);
			story.await(story.write(Y));
			story.group(0).stop();
			story.runFor(29_000);
			story.group(0).start();
			story.until(() -> story.group(0).members().stream().anyMatch(SimulatedMember::isPrimary));
			SimulatedMember primary = story.primary(0);
			SimulatedMember backup = story.group(0)
				.members()
				.stream()
				.filter((each) -> each != primary)
				.findFirst()
				.orElseThrow();
			Hold entries = story.holdEntries(primary);
			CompletableFuture<QueryResult<Seen>> call = story.calls().look(backup.application(), List.of(Y), true);
			entries.await();
			story.runFor(20);
			assertThat(call).isNotDone();
			story.isolate(primary);
			story.await(call);
			assertThat(call.join().value().contents().get(0).briefNotes()).isEmpty();
		});
	}

	@Test
	void linearizableQueryAtAPrimaryWithoutBackupsSeesAnExpiry() {
		tell(List.of(1), 1, (story) -> {
			story.holdAll(REMOVAL);
			story.await(story.write(Y));
			assertThat(briefNotesAt(story, story.client())).containsExactly(1);
			story.runFor(153);
			assertThat(briefNotesAt(story, story.client())).isEmpty();
		});
	}

	private static List<Integer> briefNotesAt(GroupsStory story, Application caller) {
		CompletableFuture<QueryResult<Seen>> call = story.calls().look(caller, List.of(Y), true);
		story.await(call);
		return call.join().value().contents().get(0).briefNotes();
	}

	private static List<Integer> briefNotes(GroupsStory story, String key) {
		CompletableFuture<CommandResult<Seen>> call = story.calls()
			.update(story.client(), List.of(key), story.plan(0, key));
		story.await(call);
		return call.join().value().contents().get(0).briefNotes();
	}

}
