package dev.viewstamped.internal.partitioning.actuate;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.internal.boot.actuate.NodeDescription;
import dev.viewstamped.internal.group.LinkSettings;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.partitioning.Partitioning;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.shard.model.GroupDirectory;
import dev.viewstamped.internal.shard.model.ShardDescription;
import dev.viewstamped.internal.shard.model.ShardDescription.LockSummary;
import dev.viewstamped.internal.shard.model.ShardEntry;
import dev.viewstamped.internal.spi.actuate.JsonObject;
import org.jspecify.annotations.Nullable;

import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.StringUtils;

/**
 * Collects the status of all groups of an application. The groups are queried in
 * parallel, and any one replica of each can respond, so no quorum is needed.
 */
final class ShardOverview {

	/**
	 * How long to wait for a group, in case a stalled event loop misses its own timeout.
	 */
	private static final long TIMEOUT_SECONDS = 3;

	private static final int LISTED_LOCKS = 10;

	private static final int UNKNOWN_OWNER = -1;

	private final Partitioning partitioning;

	private final int ownNumber;

	private final Instant now;

	private final @Nullable GroupDirectory directory;

	private final List<Answer> answers;

	private final int[] owners = new int[Partition.SLOTS];

	/**
	 * Query all groups for their status, and wait for the responses.
	 */
	ShardOverview(ReplicaGroup group, Clock clock) {
		this.partitioning = Partitioning.of(group);
		this.ownNumber = group.settings().links().number();
		Answer own = ask(null).join();
		this.directory = directory(own.description());
		List<CompletableFuture<Answer>> asked = new ArrayList<>();
		if (this.directory != null) {
			this.directory.groups().forEach((entry) -> asked.add(ask(entry)));
		}
		if (!isListed(own)) {
			asked.add(CompletableFuture.completedFuture(own));
		}
		this.answers = asked.stream().map(CompletableFuture::join).toList();
		this.now = clock.instant();
		Arrays.setAll(this.owners, this::findOwner);
	}

	/**
	 * Return the list of the application's groups. A client may not have fetched it yet.
	 * In that case, use the list in the given response, and keep it updated from now on.
	 */
	private @Nullable GroupDirectory directory(@Nullable ShardDescription own) {
		GroupDirectory known = this.partitioning.topology().directory();
		if (known != null || own == null) {
			return known;
		}
		GroupDirectory stored = own.directory();
		if (stored == null || !stored.complete() || !stored.lists(own.number(), own.id())) {
			return null;
		}
		this.partitioning.follow();
		return stored;
	}

	private boolean isListed(Answer own) {
		return this.directory != null && this.directory.entry(own.number()) != null;
	}

	private CompletableFuture<Answer> ask(@Nullable ShardEntry entry) {
		int number = (entry != null) ? entry.number() : this.ownNumber;
		return this.partitioning.topology()
			.describe(entry)
			.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
			.handle((description, failure) -> new Answer(number, entry, description,
					(failure != null) ? explain(NestedExceptionUtils.getMostSpecificCause(failure)) : null));
	}

	private static String explain(Throwable failure) {
		return (failure instanceof ReplicaUnavailableException || failure instanceof TimeoutException)
				? "No replica of this group has answered. The log of this instance says why a connection fails"
				: String.valueOf(failure.getMessage());
	}

	/**
	 * Return the number of the group that owns a slot. If several groups claim the slot,
	 * the claim with the highest slot version wins. If none does, return the last known
	 * owner, provided that it is a group that did not respond.
	 */
	private int findOwner(int slot) {
		int owner = UNKNOWN_OWNER;
		long highest = 0;
		for (Answer answer : this.answers) {
			ShardDescription description = answer.description();
			if (description != null && description.slotVersions()[slot] > highest) {
				highest = description.slotVersions()[slot];
				owner = answer.number();
			}
			else if (description == null && highest == 0
					&& this.partitioning.topology().ownerOf(slot) == answer.number()) {
				owner = answer.number();
			}
		}
		return owner;
	}

	/**
	 * Return the response of {@code /actuator/vr/groups}.
	 */
	JsonObject describe() {
		StringBuilder digits = new StringBuilder();
		IntStream.of(this.owners)
			.forEach((owner) -> digits
				.append((owner != UNKNOWN_OWNER) ? Character.forDigit(owner, LinkSettings.MAX_GROUPS) : '?'));
		return new JsonObject().with("groups", this.answers.stream().map(this::describe).toList())
			.with("slotsToMove", this.directory, (it) -> countSlots((slot) -> this.owners[slot] != it.homeOf(slot)))
			.with("moves",
					locks(ShardDescription::moves)
						.map((held) -> withAge(new JsonObject().with("from", held.group())
							.with("to", held.lock().coordinator())
							.with("slots", held.lock().size()), held))
						.toList())
			.with("oldestLocks",
					locks(ShardDescription::oldestLocks).limit(LISTED_LOCKS)
						.map((held) -> withAge(new JsonObject().with("group", held.group())
							.with("command", held.lock().command())
							.with("coordinator", held.lock().coordinator())
							.with(held.lock().move() ? "slots" : "partitions", held.lock().size()), held))
						.toList())
			.with("slotOwners", digits.toString());
	}

	/**
	 * Return the response of {@code /actuator/vr/groups/<map>/<key>}.
	 */
	JsonObject describeSlot(int slot) {
		return new JsonObject().with("slot", slot)
			.with("group", (this.owners[slot] != UNKNOWN_OWNER) ? this.owners[slot] : null)
			.with("targetGroup", this.directory, (it) -> it.homeOf(slot));
	}

	private JsonObject describe(Answer answer) {
		ShardEntry entry = answer.entry();
		ShardDescription description = answer.description();
		UUID id = (entry != null) ? entry.id() : (description != null) ? description.id() : null;
		return new JsonObject().with("number", answer.number())
			.with("id", id, Header::format)
			.with("state", state(answer))
			.with("reachable", description != null)
			.with("problem", (description != null) ? capitalize(description.obstacle()) : answer.failure())
			.with("primary", (description != null) ? this.partitioning.reportWithPrimary(entry) : null,
					(report) -> new NodeDescription(report, List.of(), null).primary())
			.with("addresses", entry, ShardEntry::addresses)
			.with("slots", slotsOf(answer))
			.with("targetSlots", this.directory, (it) -> countSlots((slot) -> it.homeOf(slot) == answer.number()))
			.with("entries", description, ShardDescription::entries)
			.with("locks", description, ShardDescription::locks)
			.with("waitingFor", (entry != null && entry.draining()) ? waitingFor(answer) : null);
	}

	private static @Nullable String capitalize(@Nullable String clause) {
		return (clause != null) ? StringUtils.capitalize(clause) : null;
	}

	private static String state(Answer answer) {
		ShardEntry entry = answer.entry();
		ShardDescription description = answer.description();
		if (entry != null) {
			return entry.draining() ? "draining" : "active";
		}
		if (description != null && description.retired()) {
			return "retired";
		}
		return (answer.number() == 0 && (description == null || description.directory() == null)) ? "active"
				: "joining";
	}

	/**
	 * Return what keeps a draining group from retiring.
	 */
	private String waitingFor(Answer draining) {
		int number = draining.number();
		ShardDescription description = draining.description();
		if (description == null) {
			return "group %s to answer".formatted(number);
		}
		if (description.slots() > 0) {
			List<String> obstacles = this.answers.stream().map(this::obstacle).filter(Objects::nonNull).toList();
			return "%s slots to move to the other groups".formatted(description.slots())
					+ (obstacles.isEmpty() ? "" : ", but " + String.join(", and ", obstacles));
		}
		if (description.backlog() > 0) {
			return "the delivery of %s pending or parked events. See /actuator/vr/events at a member of group %s"
				.formatted(description.backlog(), number);
		}
		if (description.decisions() > 0) {
			return "other groups to acknowledge %s transactions".formatted(description.decisions());
		}
		return description.retired() ? "group 0 to remove it from the directory" : "its primary to retire it";
	}

	private @Nullable String obstacle(Answer answer) {
		ShardDescription description = answer.description();
		return (description == null || this.partitioning.reportWithPrimary(answer.entry()) == null)
				? "group %s has no reachable primary".formatted(answer.number()) : description.obstacle();
	}

	private long slotsOf(Answer answer) {
		return countSlots((slot) -> this.owners[slot] == answer.number());
	}

	private static long countSlots(IntPredicate matches) {
		return IntStream.range(0, Partition.SLOTS).filter(matches).count();
	}

	private Stream<GrantedLock> locks(Function<ShardDescription, List<LockSummary>> list) {
		return this.answers.stream()
			.map(Answer::description)
			.filter(Objects::nonNull)
			.flatMap((group) -> list.apply(group).stream().map((lock) -> new GrantedLock(group.number(), lock)))
			.sorted(Comparator.comparing((held) -> held.lock().since()));
	}

	private JsonObject withAge(JsonObject json, GrantedLock held) {
		Instant since = held.lock().since();
		return json.with("since", since.toString())
			.with("ageMillis", Math.max(0, Duration.between(since, this.now).toMillis()));
	}

	/**
	 * The outcome of asking one group.
	 *
	 * @param entry the group's directory entry, or {@code null} if it is not listed
	 * @param description the group's response, or {@code null} if it did not respond
	 * @param failure why the group did not respond
	 */
	private record Answer(int number, @Nullable ShardEntry entry, @Nullable ShardDescription description,
			@Nullable String failure) {

	}

	private record GrantedLock(int group, LockSummary lock) {

	}

}
