package dev.viewstamped.internal.json.direct;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;

import dev.viewstamped.internal.json.mapper.NotDirectException;

/**
 * {@link DirectCodec} for {@link Instant}. Formats and parses by hand, because the JDK's
 * formatter would take a third of the time for a typical value. Only years that do not
 * have four digits are left to the JDK.
 */
final class InstantCodec implements DirectCodec {

	/** The template for the longest ISO-8601 form, with a zero for each digit. */
	private static final String PATTERN = "0000-00-00T00:00:00.000000000Z";

	private static final int FRACTION = PATTERN.indexOf('.');

	@Override
	public Object write(Object value, JsonOutput out) {
		Instant instant = (Instant) value;
		LocalDateTime time = LocalDateTime.ofEpochSecond(instant.getEpochSecond(), instant.getNano(), ZoneOffset.UTC);
		out.writeQuoted((time.getYear() >= 0 && time.getYear() <= 9999) ? format(time) : ScalarCodec.ascii(instant));
		return value;
	}

	private static byte[] format(LocalDateTime time) {
		byte[] text = PATTERN.getBytes(StandardCharsets.ISO_8859_1);
		put(text, 4, time.getYear());
		put(text, 7, time.getMonthValue());
		put(text, 10, time.getDayOfMonth());
		put(text, 13, time.getHour());
		put(text, 16, time.getMinute());
		put(text, 19, time.getSecond());
		int nanos = time.getNano();
		put(text, 29, nanos);
		int end = FRACTION + ((nanos == 0) ? 0 : (nanos % 1_000_000 == 0) ? 4 : (nanos % 1000 == 0) ? 7 : 10);
		text[end] = 'Z';
		return Arrays.copyOf(text, end + 1);
	}

	private static void put(byte[] text, int end, int number) {
		for (int rest = number, index = end - 1; rest > 0; rest /= 10) {
			text[index--] = (byte) ('0' + rest % 10);
		}
	}

	@Override
	public Object read(JsonInput in) throws NotDirectException {
		String text = in.readUnescaped();
		if (!matchesPattern(text)) {
			Instant instant = Instant.parse(text);
			NotDirectException.require(instant.toString().equals(text));
			return instant;
		}
		return LocalDateTime
			.of(number(text, 0, 4), number(text, 5, 7), number(text, 8, 10), number(text, 11, 13), number(text, 14, 16),
					number(text, 17, 19), number(text, 20, 29))
			.toInstant(ZoneOffset.UTC);
	}

	private static boolean matchesPattern(String text) {
		int end = text.length() - 1;
		boolean matches = (end == FRACTION || (end > FRACTION + 1 && end < PATTERN.length()))
				&& text.charAt(end) == 'Z';
		for (int i = 0; matches && i < end; i++) {
			char actual = text.charAt(i);
			matches = (PATTERN.charAt(i) == '0') ? actual >= '0' && actual <= '9' : actual == PATTERN.charAt(i);
		}
		return matches;
	}

	/**
	 * Parse a range of digits. Positions beyond the text's last digit count as zeros.
	 */
	private static int number(String text, int start, int end) {
		int number = 0;
		for (int i = start; i < end; i++) {
			number = 10 * number + ((i < text.length() - 1) ? text.charAt(i) - '0' : 0);
		}
		return number;
	}

}
