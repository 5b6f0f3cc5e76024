package dev.viewstamped.simulator.history;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * The highest op-number that each observer has seen, per group.
 */
public final class SeenOpNumbers {

	private final Map<Key, Long> opNumbers = new HashMap<>();

	void see(Observer observer, UUID groupId, long opNumber) {
		this.opNumbers.merge(new Key(observer, groupId), opNumber, Math::max);
	}

	long by(Observer observer, UUID groupId) {
		return this.opNumbers.getOrDefault(new Key(observer, groupId), 0L);
	}

	/**
	 * Return what the given observers have seen so far.
	 * @param observers selects the observers
	 */
	SeenOpNumbers only(Predicate<Observer> observers) {
		SeenOpNumbers copy = new SeenOpNumbers();
		this.opNumbers.forEach((key, opNumber) -> {
			if (observers.test(key.observer())) {
				copy.opNumbers.put(key, opNumber);
			}
		});
		return copy;
	}

	/**
	 * An observer of op-numbers.
	 */
	sealed interface Observer {

	}

	/**
	 * Any client, through a linearizable response.
	 */
	record AnyClient() implements Observer {

	}

	/**
	 * A client, through the result of its own command.
	 *
	 * @param client the client number
	 */
	record Writer(int client) implements Observer {

	}

	/**
	 * A client, through the result of its own query.
	 *
	 * @param client the client number
	 */
	record Reader(int client) implements Observer {

	}

	/**
	 * Any client, through a stale read that a particular process served.
	 *
	 * @param memberId the member
	 * @param incarnation the incarnation of the member
	 */
	public record Source(int memberId, int incarnation) implements Observer {

	}

	private record Key(Observer observer, UUID groupId) {

	}

}
