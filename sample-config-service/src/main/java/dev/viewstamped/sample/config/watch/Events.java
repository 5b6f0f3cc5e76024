package dev.viewstamped.sample.config.watch;

import java.time.Instant;
import java.util.List;

import dev.viewstamped.sample.config.store.AuditRecord;
import dev.viewstamped.sample.config.store.KeyChange;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Formats Server-Sent Events.
 */
final class Events {

	/** Tells a browser how many milliseconds to wait before it reconnects. */
	private static final String RETRY = "retry: 1000\n";

	private Events() {
	}

	/**
	 * Format the first event of a stream.
	 * @param start the position after which the changes follow, or {@code null} if a
	 * reset follows
	 * @param latest the position of the group
	 */
	static String ready(@Nullable Position start, Position latest) {
		return RETRY + event("ready", start, new Ready(latest.revision()));
	}

	static String change(Position position, AuditRecord record, List<KeyChange> changes, boolean withAuthor) {
		List<ChangedKey> keys = changes.stream()
			.map((change) -> new ChangedKey(change.application(), change.profile(), change.key(), change.type()))
			.toList();
		return event("change", position, new Changed(record.revision(), record.time(),
				withAuthor ? record.author() : null, withAuthor ? record.comment() : null, keys));
	}

	static String reset(Position position, ResetReason reason) {
		return event("reset", position, new Reset(position.revision(), reason.code()));
	}

	/**
	 * Format a block without data. It advances the last event ID, but is not an event.
	 */
	static String heartbeat(Position position) {
		return ": heartbeat\nid: " + position + "\n\n";
	}

	/**
	 * Format the only content of a stream that this instance does not serve.
	 */
	static String refusal(String reason) {
		return RETRY + ": " + reason + "\n\n";
	}

	private static String event(String name, @Nullable Position id, Object data) {
		return "event: " + name + "\n" + ((id != null) ? "id: " + id + "\n" : "") + "data: "
				+ JsonMapper.shared().writeValueAsString(data) + "\n\n";
	}

	record Ready(long revision) {
	}

	record Changed(long revision, Instant time, @Nullable String author, @Nullable String comment,
			List<ChangedKey> changes) {
	}

	record ChangedKey(String application, String profile, String key, KeyChange.Type type) {
	}

	record Reset(long revision, String reason) {
	}

}
