package dev.viewstamped.benchmark.compared;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import dev.viewstamped.Command;
import dev.viewstamped.benchmark.compared.Texts.EditText;
import dev.viewstamped.benchmark.compared.Texts.PutText;
import dev.viewstamped.benchmark.ours.ClientKv;

/**
 * Changes ten characters in large strings, from a client application. Each command
 * carries the entire string.
 */
public class TextKv extends ClientKv {

	/**
	 * Start a client.
	 * @param lanes the number of lanes
	 */
	public TextKv(int lanes) {
		this(false);
	}

	private TextKv(boolean edits) {
		super((operations) -> {
			Map<String, Long> numbers = new ConcurrentHashMap<>();
			return (operation) -> {
				long number = numbers.getOrDefault(operation.key(), 0L) + 1;
				Command<Long> command = (edits && number > 1) ? new EditText(operation.key(), number)
						: new PutText(operation.key(), Texts.withNumber(operation.value(), number));
				return operations.submit(command).thenApply((result) -> {
					numbers.put(operation.key(), number);
					return result.value();
				});
			};
		});
	}

	/**
	 * A variant whose commands carry only the change once the string has been stored.
	 */
	public static final class Edits extends TextKv {

		/**
		 * Start a client.
		 * @param lanes the number of lanes
		 */
		public Edits(int lanes) {
			super(true);
		}

	}

}
