package dev.viewstamped.internal.feature.session;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import dev.viewstamped.internal.spi.log.UserText;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/** The binary forms of the fields that the values and commands of sessions share. */
final class SessionFields {

	private static final long NANOS_PER_SECOND = 1_000_000_000;

	/** Common attribute names, which are stored as their index. Do not reorder them. */
	private static final List<String> COMMON_NAMES = List.of(StoredSession.SECURITY_CONTEXT,
			"org.springframework.security.web.csrf.HttpSessionCsrfTokenRepository.CSRF_TOKEN",
			"org.springframework.security.web.server.csrf.WebSessionServerCsrfTokenRepository.CSRF_TOKEN",
			"org.springframework.session.FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME",
			"org.springframework.security.oauth2.client.web.HttpSessionOAuth2AuthorizationRequestRepository.AUTHORIZATION_REQUEST",
			"SPRING_SECURITY_SAVED_REQUEST");

	private SessionFields() {
	}

	static void writeText(ByteWriter out, String text) {
		byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
		// Reject text that UTF-8 would alter, because two names could then collide
		Assert.isTrue(text.equals(new String(bytes, StandardCharsets.UTF_8)),
				() -> "'%s' contains an unpaired surrogate".formatted(UserText.of(text)));
		out.writeBytes(bytes);
	}

	static String readText(ByteReader in) throws MalformedDataException {
		return new String(in.readBytes(), StandardCharsets.UTF_8);
	}

	static void writeTime(ByteWriter out, Instant time) {
		out.writeLong(Math.multiplyExact(time.getEpochSecond(), NANOS_PER_SECOND) + time.getNano());
	}

	static Instant readTime(ByteReader in) throws MalformedDataException {
		return Instant.ofEpochSecond(0, in.readLong());
	}

	static void writeAttributes(ByteWriter out, Map<String, ? extends byte @Nullable []> attributes) {
		out.writeNumber(attributes.size());
		attributes.forEach((name, packed) -> {
			int position = COMMON_NAMES.indexOf(name);
			out.writeNumberOrNone(position);
			if (position == -1) {
				writeText(out, name);
			}
			out.writeOptional(packed, ByteWriter::writeBytes);
		});
	}

	/** Read attributes in their order, with {@code null} for one that was removed. */
	@NullUnmarked
	static Map<String, byte[]> readAttributes(ByteReader in) throws MalformedDataException {
		Map<String, byte[]> attributes = new LinkedHashMap<>();
		for (int left = in.readNumber(in.remaining()); left > 0; left--) {
			int position = in.readNumber(COMMON_NAMES.size()) - 1;
			attributes.put((position != -1) ? COMMON_NAMES.get(position) : readText(in),
					in.readOptional(ByteReader::readBytes));
		}
		return attributes;
	}

}
