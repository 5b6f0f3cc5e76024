package dev.viewstamped.benchmark.shop;

import java.util.List;

import org.springframework.cache.Cache;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;

/**
 * What one caller can do with a system through its Java API. A write has returned once it
 * is as safe as that system makes it.
 */
public interface Api {

	/** The number of items. */
	int ITEMS = 120_000;

	/**
	 * Store a text.
	 * @param style {@code method} or {@code record}
	 */
	void put(String style, String key, String text);

	/** Store a text, unless a call with the same ID has done so. */
	void putOnce(String id, String key, String text);

	/** Read an item with a consistency, or with {@code query} through a handler. */
	Item get(String consistency, int id);

	List<Item> range(int firstId, int size);

	List<Item> page(int firstId, int size);

	/** Return the items of a group through an index. */
	List<Item> group(int group);

	long countRange(int size);

	long countGroup(int group);

	/** Return 20 items, after skipping others. */
	List<Item> skip(int offset);

	/** Schedule a command that is due at once. */
	void schedule(String id);

	/** Change an entry, of which a listener {@link ApiJobs#heard hears}. */
	void announce(String key, String id);

	/** Publish an event that one listener must {@link ApiJobs#heard hear}. */
	void enqueue(String id);

	/**
	 * Publish many events at once, of which one listener must hear the last.
	 * @param order {@code unkeyed}, or {@code keyed} if they share an ordering key
	 */
	void enqueueAll(String order, int count, String lastId);

	/** Store a text, and in the same commit a record of that for another system. */
	void putWithFeed(String key, String text);

	SessionRepository<? extends Session> sessions();

	Locks locks();

	RateLimit rateLimit();

	/**
	 * Return a cache.
	 * @param kind {@code shared} or {@code local}
	 */
	Cache cache(String kind);

	/** Wait until the writes to the sessions, locks, rate limits and caches are safe. */
	default void confirm() {
	}

	/**
	 * Read the configuration of an application.
	 * @param format {@code json} or {@code yml}
	 * @return whether it has its last key
	 */
	boolean readConfiguration(String format, int keys) throws Exception;

	/**
	 * A typical small value.
	 *
	 * @param group the number of items that share this value, up to 100,000
	 */
	record Item(int id, String name, int group, long cents) {

		public static Item of(int id) {
			int end = 0;
			for (int size : List.of(30, 300, 10_000, 100_000)) {
				end += size;
				if (id < end) {
					return new Item(id, "Item number " + id, size, 7L * id);
				}
			}
			return new Item(id, "Item number " + id, 0, 7L * id);
		}

	}

}
