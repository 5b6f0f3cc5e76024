package dev.viewstamped.benchmark.compared;

import dev.viewstamped.Command;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;

import org.springframework.stereotype.Component;

/**
 * A map of large strings, each with a ten-digit number in the middle.
 */
@Component
class Texts {

	private static final int DIGITS = 10;

	private final ReplicatedMap<String, String> texts;

	Texts(ReplicatedState state) {
		this.texts = state.map("texts", String.class, String.class);
	}

	@ReplicatedCommand
	long edit(EditText command) {
		String text = this.texts.get(command.key());
		this.texts.put(command.key(), withNumber(text, command.number()));
		return number(text);
	}

	@ReplicatedCommand
	long put(PutText command) {
		String before = this.texts.get(command.key());
		this.texts.put(command.key(), command.text());
		return (before != null) ? number(before) : 0;
	}

	static String withNumber(String text, long number) {
		int start = text.length() / 2;
		return text.substring(0, start) + ("%0" + DIGITS + "d").formatted(number) + text.substring(start + DIGITS);
	}

	private static long number(String text) {
		int start = text.length() / 2;
		return Long.parseLong(text, start, start + DIGITS, 10);
	}

	/**
	 * Command that changes the number in a string.
	 *
	 * @param key the key of the string
	 * @param number the new number
	 */
	record EditText(String key, long number) implements Command<Long> {

	}

	/**
	 * Command that stores a string.
	 *
	 * @param key the key
	 * @param text the string
	 */
	record PutText(String key, String text) implements Command<Long> {

	}

}
