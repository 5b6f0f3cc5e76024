package dev.viewstamped.internal.json.direct;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

import dev.viewstamped.internal.json.mapper.ExactJson;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link JsonStrings}.
 */
class JsonStringsTests {

	@Test
	void escapesAsJacksonDoes() {
		JsonMapper mapper = ExactJson.mapper();
		List<String> parts = List.of("\"", "\\", "\n", "\r", "\t", "\b", "\f", "/", "?", "n", "plain text", "\u00e4",
				"\ud83d\ude00", "\u007f", "\u0001", "\ud83d", "\ufffd");
		Random random = new Random(1);
		int direct = 0;
		for (int i = 0; i < 3000; i++) {
			String text = random.ints(random.nextInt(9), 0, parts.size())
				.mapToObj(parts::get)
				.collect(Collectors.joining());
			byte[] quotable = JsonStrings.quotable(text);
			if (quotable != null) {
				byte[] json = mapper.writeValueAsBytes(text);
				assertThat(Arrays.copyOfRange(json, 1, json.length - 1)).isEqualTo(quotable);
				assertThat(new JsonInput(json, 0, json.length).takeEscaped())
					.isEqualTo(text.contains("\ufffd") ? null : text);
				assertThat(new JsonInput(json, 0, json.length - 1).takeEscaped()).as("without its end").isNull();
				direct++;
			}
		}
		assertThat(direct).isGreaterThan(1000);
	}

	private final JsonMapper mapper = ExactJson.mapper();

	@Test
	void stringIsUnescapedIfMapperDoesNotEscapeIt() {
		for (int character = 0; character <= Character.MAX_VALUE; character++) {
			for (String before : new String[] { "", "1234", "12345678?" }) {
				String text = before + (char) character + "after";
				byte[] bytes = JsonStrings.unescapedBytes(text);
				assertThat(bytes != null).as("character %x", character).isEqualTo(isWrittenUnescaped(text));
				assertThat(bytes).isIn(text.getBytes(StandardCharsets.UTF_8), null);
			}
		}
		assertThat(JsonStrings.unescapedBytes("")).isEmpty();
	}

	private boolean isWrittenUnescaped(String text) {
		try {
			byte[] written = this.mapper.writeValueAsBytes(text);
			return new String(written, StandardCharsets.UTF_8).equals("\"" + text + "\"");
		}
		catch (JacksonException ex) {
			return false;
		}
	}

	@Test
	void unescapedRunEndsAtFirstSpecialCharacter() {
		for (byte other : new byte[] { '"', '\\', 0, 31 }) {
			for (int length = 0; length < 40; length++) {
				byte[] bytes = "!~ az[]{}#0ä你\u00a0\u00a1\ud83d\ude00 ".repeat(3).getBytes(StandardCharsets.UTF_8);
				assertThat(JsonStrings.unescapedUntil(bytes, 3, 3 + length)).isEqualTo(3 + length);
				bytes[3 + length] = other;
				bytes[4 + length] = '"';
				assertThat(JsonStrings.unescapedUntil(bytes, 3, bytes.length)).isEqualTo(3 + length);
				assertThat(JsonStrings.unescapedUntil(bytes, 3, 3 + length)).isEqualTo(3 + length);
			}
		}
	}

}
