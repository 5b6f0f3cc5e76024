package dev.viewstamped.sample.config.watch;

import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.viewstamped.QueryResult;
import dev.viewstamped.ReadToken;

/**
 * A point in the history of a group. Its text is the ID of an event. It names the group,
 * because a new group uses the same revisions again, and a restored one lacks some
 * changes.
 *
 * @param groupId the ID of the group
 * @param revision the op-number
 */
public record Position(UUID groupId, long revision) {

	private static final Pattern TEXT = Pattern
		.compile("(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}):(\\d{1,18})");

	/**
	 * Return the position of the state that a query saw.
	 */
	public static Position of(QueryResult<?> result) {
		return new Position(ReadToken.parse(result.token()).groupId(), result.opNumber());
	}

	/**
	 * Parse the ID of an event.
	 * @return the position, or an empty optional if the text is not such an ID
	 */
	public static Optional<Position> parse(String text) {
		Matcher matcher = TEXT.matcher(text);
		return matcher.matches()
				? Optional.of(new Position(UUID.fromString(matcher.group(1)), Long.parseLong(matcher.group(2))))
				: Optional.empty();
	}

	/**
	 * Return whether the state at this position includes every change up to the other.
	 */
	public boolean includes(Position other) {
		return isInGroupOf(other) && this.revision >= other.revision;
	}

	boolean isInGroupOf(Position other) {
		return this.groupId.equals(other.groupId);
	}

	Position at(long revision) {
		return new Position(this.groupId, revision);
	}

	@Override
	public String toString() {
		return this.groupId + ":" + this.revision;
	}

}
