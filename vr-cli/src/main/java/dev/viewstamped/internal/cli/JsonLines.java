package dev.viewstamped.internal.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.function.Function;

import dev.viewstamped.internal.json.mapper.ExactJson;
import dev.viewstamped.internal.map.ExpiryTimes;
import dev.viewstamped.internal.map.key.KeySchema;
import dev.viewstamped.internal.map.key.RecordedKeys;
import dev.viewstamped.internal.spi.log.UserText;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SequenceWriter;

/**
 * Writes a map as JSON Lines. A value is copied and never parsed, so it keeps its digits.
 */
final class JsonLines {

	/** Gives a key the same form that it has within a stored value. */
	private static final ObjectWriter KEY_WRITER = ExactJson.mapper()
		.writer()
		.withRootValueSeparator("")
		.without(StreamWriteFeature.FLUSH_PASSED_TO_STREAM)
		.without(StreamWriteFeature.AUTO_CLOSE_TARGET);

	private static final byte[] KEY = ascii("{\"key\":");

	private static final byte[] VALUE = ascii(",\"value\":");

	private static final byte[] NO_EXPIRY = ascii(",\"expiresAt\":null}\n");

	private final BackupMap map;

	private final Function<byte[], @Nullable Object> keys;

	private long lines;

	/**
	 * Prepare to write a map.
	 * @throws IOException if its keys cannot be decoded
	 */
	JsonLines(BackupMap map) throws IOException {
		this.map = map;
		KeySchema schema = map.keys();
		if (schema == null) {
			throw new MapRefusedException(map,
					"The backup does not record the type of its keys. Have the application write an "
							+ "entry of it, and take a new backup",
					null);
		}
		try {
			this.keys = RecordedKeys.decoder(schema, map.isPartitioned());
		}
		catch (IllegalArgumentException ex) {
			throw new MapRefusedException(map, UserText.of(ex.getMessage()) + ". Use the release that took the backup",
					ex);
		}
	}

	/**
	 * Write the entries.
	 * @return their number
	 */
	long write(OutputStream out, Progress progress) throws IOException {
		try (SequenceWriter keyWriter = KEY_WRITER.writeValues(out)) {
			this.map.forEach(progress, (key, value, expiryNanos) -> {
				out.write(KEY);
				keyWriter.write(decode(key)).flush();
				out.write(VALUE);
				out.write(onOneLine(value));
				out.write((expiryNanos == ExpiryTimes.NEVER) ? NO_EXPIRY
						: ascii(",\"expiresAt\":\"" + Instant.EPOCH.plusNanos(expiryNanos) + "\"}\n"));
				this.lines++;
			});
		}
		catch (JacksonIOException ex) {
			throw new IOException(ex.getOriginalMessage(), ex);
		}
		return this.lines;
	}

	private @Nullable Object decode(byte[] key) throws IOException {
		try {
			return this.keys.apply(key);
		}
		catch (RuntimeException ex) {
			throw new MapRefusedException(this.map,
					"A key does not have the recorded type. Remove it, and take a new backup", ex);
		}
	}

	/** JSON escapes the line breaks in strings, so any others are only white space. */
	private static byte[] onOneLine(byte[] json) {
		for (int i = 0; i < json.length; i++) {
			if (json[i] == '\n' || json[i] == '\r') {
				json[i] = ' ';
			}
		}
		return json;
	}

	private static byte[] ascii(String text) {
		return text.getBytes(StandardCharsets.US_ASCII);
	}

}
