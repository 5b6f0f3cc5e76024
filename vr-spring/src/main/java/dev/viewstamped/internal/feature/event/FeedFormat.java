package dev.viewstamped.internal.feature.event;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

import dev.viewstamped.FeedEvent;
import dev.viewstamped.internal.feature.event.Publication.Event;
import dev.viewstamped.internal.handler.execution.ChangeListener.Change;
import dev.viewstamped.internal.handler.execution.ChangeOrigin;
import dev.viewstamped.internal.handler.execution.EncodedChange;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.spi.json.LibraryJson;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * The form of a feed's changes and announcements as events of the {@link Outbox}. A
 * change is a JSON object with the properties of its {@link Header}, followed by
 * {@code before} and {@code after}. These are the stored values byte for byte, so they
 * are cut out by their length and not parsed.
 */
final class FeedFormat {

	private static final String CHANGE = "vr.MapChange";

	private static final String ANNOUNCEMENT = "vr.FeedEvent";

	private static final String KEY = "{\"key\":\"";

	private static final String BEFORE = ",\"before\":";

	private static final String AFTER = ",\"after\":";

	private static final String ABSENT = "null";

	private static final LibraryJson<Header> headers = new LibraryJson<>(Header.class);

	private static final LibraryJson<FeedEvent> announcements = new LibraryJson<>(FeedEvent.class);

	private FeedFormat() {
	}

	static boolean isOfFeed(Event event) {
		return event.type().equals(CHANGE) || event.type().equals(ANNOUNCEMENT);
	}

	static Event encode(FeedEvent announcement) {
		return new Event(ANNOUNCEMENT, text(announcements.encode(announcement)), ANNOUNCEMENT);
	}

	static Event encode(EncodedChange change, ChangeOrigin origin) {
		String before = text(change.before());
		byte[] header = headers.encode(new Header(encodeKey(change.key()), change.map(), origin, before.length()));
		String unclosed = new String(header, 0, header.length - 1, StandardCharsets.UTF_8);
		return new Event(CHANGE, unclosed + BEFORE + before + AFTER + text(change.after()) + "}", CHANGE);
	}

	static String encodeKey(byte[] key) {
		return Base64.getEncoder().encodeToString(key);
	}

	static Object decodeKey(TypedMap<?, ?> map, String key) {
		return map.keyCodec().decode(Base64.getDecoder().decode(key));
	}

	/** Return the encoded key of a change, or {@code null} for any other event. */
	static @Nullable String keyOf(Event event) {
		String json = event.json();
		return event.type().equals(CHANGE) ? json.substring(KEY.length(), json.indexOf('"', KEY.length())) : null;
	}

	/**
	 * Return the change or the announcement that an event holds.
	 * @throws IllegalArgumentException if it is a change of another map
	 */
	static Object decode(TypedMap<?, ?> map, long opNumber, Event event) {
		String json = event.json();
		if (event.type().equals(ANNOUNCEMENT)) {
			return announcements.decode(json.getBytes(StandardCharsets.UTF_8));
		}
		// No string of the header can contain this text, whose quotes are not escaped
		int headerEnd = json.indexOf(BEFORE);
		Header header = headers.decode((json.substring(0, headerEnd) + "}").getBytes(StandardCharsets.UTF_8));
		Assert.isTrue(header.map().equals(map.name()),
				() -> "The change belongs to the map '%s'. Give the feed of '%s' its own 'id'".formatted(header.map(),
						map.name()));
		int beforeEnd = headerEnd + BEFORE.length() + header.beforeLength();
		return Change.of(map, 0,
				new EncodedChange(map.name(), opNumber, Base64.getDecoder().decode(header.key()),
						bytes(json.substring(headerEnd + BEFORE.length(), beforeEnd)),
						bytes(json.substring(beforeEnd + AFTER.length(), json.length() - 1))),
				header.origin());
	}

	private static String text(byte @Nullable [] value) {
		return (value != null) ? new String(value, StandardCharsets.UTF_8) : ABSENT;
	}

	private static byte @Nullable [] bytes(String value) {
		return value.equals(ABSENT) ? null : value.getBytes(StandardCharsets.UTF_8);
	}

	/**
	 * What precedes the values of a change.
	 *
	 * @param key the stored key in Base64, which comes first
	 * @param beforeLength the number of characters of the old value
	 */
	record Header(String key, String map, ChangeOrigin origin, int beforeLength) {
	}

}
