package dev.viewstamped.internal.protocol.replica.successor;

import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.message.ArbiterCheck;
import dev.viewstamped.internal.spi.arbiter.Arbiter;
import org.jspecify.annotations.Nullable;

/**
 * The text of an {@link Arbiter}, which has a line for each group that has used it
 * recently. A group's line neither blocks another group nor is changed by it.
 *
 * @param lines the lines, starting with the one that was written last
 */
record Claims(List<Line> lines) {

	/**
	 * A running group rewrites its line at every check, so only the lines of groups that
	 * have ended are dropped.
	 */
	static final int MAX_LINES = 26;

	static Claims parse(String text) {
		return new Claims(text.lines().map(Line::parse).toList());
	}

	@Nullable Line find(UUID groupId) {
		return this.lines.stream().filter((line) -> line.groupId().equals(groupId)).findFirst().orElse(null);
	}

	/**
	 * Return the text in which a line has replaced that of its group.
	 */
	String with(Line written) {
		return Stream
			.concat(Stream.of(written), this.lines.stream().filter((line) -> !line.groupId().equals(written.groupId())))
			.limit(MAX_LINES)
			.map(Line::format)
			.collect(Collectors.joining("\n"));
	}

	/**
	 * The line of one group.
	 *
	 * @param token a random value from the creation of the line. Replicas that have read
	 * the same token use the same arbiter, and the line has not been lost in between
	 * @param epoch the latest epoch that was claimed, or -1
	 * @param claimant identifies the incarnation that has claimed it
	 * @param stamp grows by a random amount at each check, so one of two copies of the
	 * line falls behind the other
	 */
	record Line(UUID groupId, UUID token, long epoch, UUID claimant, long stamp) {

		private static final long MAX_STEP = 1 << 24;

		static Line unclaimed(UUID groupId, UUID token) {
			return new Line(groupId, token, -1, new UUID(0, 0), 0);
		}

		Line claimedBy(UUID newClaimant, long newEpoch) {
			return new Line(this.groupId, this.token, newEpoch, newClaimant, this.stamp);
		}

		/**
		 * Return whether a check has written to this line in another copy of the arbiter.
		 * @param check a check that was confirmed before this line was read
		 */
		boolean lacks(ArbiterCheck check) {
			return this.token.equals(check.token()) && this.stamp < check.stamp();
		}

		Line checked(UUID newToken, long random) {
			return new Line(this.groupId, newToken, this.epoch, this.claimant,
					this.stamp + 1 + Math.floorMod(random, MAX_STEP));
		}

		private static Line parse(String text) {
			String[] fields = text.split(" ", -1);
			try {
				return new Line(UUID.fromString(fields[0]), UUID.fromString(fields[1]), Long.parseLong(fields[2]),
						UUID.fromString(fields[3]), Long.parseLong(fields[4]));
			}
			catch (IllegalArgumentException | IndexOutOfBoundsException ex) {
				throw new IllegalStateException("It has the unknown line '%s'. Remove that line".formatted(text), ex);
			}
		}

		private String format() {
			return this.groupId + " " + this.token + " " + this.epoch + " " + this.claimant + " " + this.stamp;
		}

	}

}
