package dev.viewstamped.benchmark.orders;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import dev.viewstamped.Command;
import dev.viewstamped.benchmark.ours.ClientKv;

/**
 * Replaces the lines of orders in rotation, from a client application. Each result must
 * contain the line that was stored eight commands earlier.
 */
public class OrderKv extends ClientKv {

	/** A revision that no lane expects. */
	private static final long WRONG = Long.MIN_VALUE;

	/**
	 * Start a client for orders that are records.
	 * @param lanes the number of lanes
	 */
	public OrderKv(int lanes) {
		this(ReplaceLine::new);
	}

	private OrderKv(Commands commands) {
		super((operations) -> {
			Map<String, Long> revisions = new ConcurrentHashMap<>();
			return (operation) -> {
				long revision = revisions.getOrDefault(operation.key(), 0L);
				return operations
					.submit(commands.create(operation.key(), (int) (revision % Order.LINES),
							Line.of(revision + Order.LINES)))
					.thenApply((result) -> {
						Replaced replaced = result.value();
						revisions.put(operation.key(), replaced.revision() + 1);
						return replaced.line().equals(Line.of(replaced.revision())) ? replaced.revision() : WRONG;
					});
			};
		});
	}

	@FunctionalInterface
	private interface Commands {

		Command<Replaced> create(String key, int index, Line line);

	}

	/**
	 * A variant for mutable orders, which are changed in place.
	 */
	public static final class InPlace extends OrderKv {

		/**
		 * Start a client.
		 * @param lanes the number of lanes
		 */
		public InPlace(int lanes) {
			super(ReplaceLineInPlace::new);
		}

	}

}
