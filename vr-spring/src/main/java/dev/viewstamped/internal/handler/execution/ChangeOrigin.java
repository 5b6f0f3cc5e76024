package dev.viewstamped.internal.handler.execution;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.UUID;

import dev.viewstamped.MapChange.Cause;
import org.jspecify.annotations.Nullable;

/**
 * Why and when a map entry has changed, and through whose command.
 *
 * @param cause what has made the change
 * @param time the time of the command
 * @param command the name of the command, which only a feed records
 * @param user the user who has sent that command
 */
public record ChangeOrigin(Cause cause, Instant time, @Nullable String command, @Nullable String user) {

	/**
	 * Return the cause of a change.
	 * @param command the name of the command that has made it
	 * @param expiry whether it removes an entry that has expired
	 */
	public static Cause causeOf(String command, boolean expiry) {
		return expiry ? Cause.EXPIRY : switch (command) {
			case "vr.maps.batch" -> Cause.MIGRATION;
			case "vr.maps.replace-entry", "vr.maps.delete-entry", "vr.maps.drop" -> Cause.OPERATOR;
			default -> Cause.COMMAND;
		};
	}

	/**
	 * Return the ID of a change with this origin. The time sets it apart from a change
	 * with the same op-number that a restore has undone.
	 */
	public UUID idOf(int group, EncodedChange change) {
		byte[] map = change.map().getBytes(StandardCharsets.UTF_8);
		return UUID.nameUUIDFromBytes(
				ByteBuffer.allocate(2 * Long.BYTES + 3 * Integer.BYTES + 1 + map.length + change.key().length)
					.putInt(group)
					.putLong(change.opNumber())
					.putLong(this.time.getEpochSecond())
					.putInt(this.time.getNano())
					.put((byte) ((change.after() != null) ? 1 : 0))
					.putInt(map.length)
					.put(map)
					.put(change.key())
					.array());
	}

}
