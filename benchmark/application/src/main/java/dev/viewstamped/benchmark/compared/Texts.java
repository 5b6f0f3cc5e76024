package dev.viewstamped.benchmark.compared;

import dev.viewstamped.Command;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;

import org.springframework.stereotype.Component;

/**
 * Large texts with a number of ten digits in the middle of each.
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
	 * Changes the number in a text.
	 *
	 * @param key key of the text
	 * @param number the new number
	 */
	record EditText(String key, long number) implements Command<Long> {

	}

	/**
	 * Stores a text.
	 *
	 * @param key key of the text
	 * @param text the text
	 */
	record PutText(String key, String text) implements Command<Long> {

	}

}
