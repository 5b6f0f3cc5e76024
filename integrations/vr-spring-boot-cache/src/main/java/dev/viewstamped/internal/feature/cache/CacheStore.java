package dev.viewstamped.internal.feature.cache;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.CommandContext;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.feature.cache.CacheCommands.Entry;
import dev.viewstamped.internal.feature.cache.CacheCommands.Get;
import dev.viewstamped.internal.feature.cache.CacheCommands.Measure;
import dev.viewstamped.internal.feature.cache.CacheCommands.Put;
import dev.viewstamped.internal.feature.cache.CacheCommands.Remove;
import dev.viewstamped.internal.feature.cache.CacheCommands.Removed;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.spi.HandlerRefusal;
import dev.viewstamped.internal.spi.InternalCommandContext;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state of all caches: the entries of the shared ones, and the
 * {@link InvalidationLog} of the local ones. Each write reaches both, because releases
 * may disagree on the kind of a cache. Every replica has this store, even with caching
 * disabled, and the commands carry the settings, so any replica can be the primary.
 * <p>
 * The size of a cache is a sum over periods of expiry times. A period expires with its
 * last entry, so the expiry of the maps frees the room without any code here.
 */
public final class CacheStore implements GroupExtension {

	private static final int PERIODS_PER_TIME_TO_LIVE = 16;

	/** The most entries that one command removes, so that it does not hold up others. */
	static final int MAX_REMOVED = 256;

	/** What the quota counts for a key in a tree, apart from the name of the cache. */
	private static final int KEY_BYTES = InternalCommandContext.ENTRY_OVERHEAD_BYTES + 32;

	private final ReplicatedMap<Key, Entry> entries;

	private final ReplicatedMap<Period, Long> sizes;

	private final InvalidationLog log;

	public CacheStore(ReplicatedState state) {
		this.entries = state.map("vr.cache.shared.entries", Key.class, Entry.class);
		this.sizes = state.map("vr.cache.shared.sizes", Period.class, Long.class);
		this.log = new InvalidationLog(state);
	}

	@Override
	public List<Object> handlers() {
		return List.of(this, this.log);
	}

	@ReplicatedQuery("vr.cache.get")
	@Nullable Entry get(Get query) {
		return this.entries.get(new Key(query.cache(), query.key()));
	}

	@ReplicatedQuery("vr.cache.measure")
	long measure(Measure query) {
		return this.sizes.startingWith(query.cache()).values().mapToLong(Long::longValue).sum();
	}

	@ReplicatedCommand("vr.cache.put")
	@Nullable Entry put(Put command, CommandContext context) {
		Key key = new Key(command.cache(), command.key());
		Entry before = this.entries.get(key);
		if (before != null && command.ifAbsent()) {
			return before;
		}
		Instant expiry = context.time().plusMillis(command.timeToLiveMillis());
		long periodMillis = command.timeToLiveMillis() / PERIODS_PER_TIME_TO_LIVE + 1;
		Entry entry = new Entry(expiry.toEpochMilli() / periodMillis * periodMillis, command.value());
		long growth = bytesOf(key, entry) - ((before != null) ? bytesOf(key, before) : 0);
		if (growth > 0) {
			checkRoom(command, growth, bytesOf(key, entry));
		}
		else {
			// A full quota must not stop a counter, whose new period adds a few bytes
			InternalCommandContext.of(context).useQuotaReserve();
		}
		remove(key);
		this.entries.putUntil(key, entry, expiry);
		Period period = new Period(key.cache(), entry.period());
		Instant end = this.sizes.expiresAt(period);
		this.sizes.putUntil(period, this.sizes.getOrDefault(period, 0L) + bytesOf(key, entry),
				(end != null && end.isAfter(expiry)) ? end : expiry);
		this.log.append(command.invalidation());
		return null;
	}

	private void checkRoom(Put command, long growth, long bytes) {
		long used = measure(new Measure(command.cache()));
		if (used + growth > command.maxBytes()) {
			// A message listener waits for a full cache, so it must learn if that is
			// futile
			Reason reason = (bytes > command.maxBytes()) ? Reason.TOO_LARGE : Reason.STATE_FULL;
			throw new HandlerRefusal(("The shared cache '%1$s' is full: it has %2$s bytes, its limit is %3$s, and the "
					+ "entry would add %4$s. Nothing was changed. Shorten its time to live, or increase "
					+ "vr.cache.shared.%1$s.max-size")
				.formatted(command.cache(), used, command.maxBytes(), growth), reason);
		}
	}

	@ReplicatedCommand("vr.cache.remove")
	Removed remove(Remove command) {
		this.log.append(command.invalidation());
		if (command.key() == null) {
			return new Removed(false, null);
		}
		Key first = new Key(command.cache(), command.key());
		if (!command.onwards()) {
			return new Removed(remove(first), null);
		}
		List<Key> keys = this.entries.range(first, null)
			.keys()
			.takeWhile((key) -> key.cache().equals(command.cache()))
			.limit(MAX_REMOVED + 1)
			.toList();
		keys.stream().limit(MAX_REMOVED).forEach(this::remove);
		return new Removed(!keys.isEmpty(), (keys.size() > MAX_REMOVED) ? keys.get(MAX_REMOVED).digest() : null);
	}

	private boolean remove(Key key) {
		Entry entry = this.entries.get(key);
		if (entry != null) {
			long bytes = bytesOf(key, entry);
			this.entries.remove(key);
			this.sizes.compute(new Period(key.cache(), entry.period()),
					(period, size) -> (size != null && size > bytes) ? size - bytes : null);
		}
		return entry != null;
	}

	/** Estimate what the quota counts. The expiry time repeats the key twice. */
	private static long bytesOf(Key key, Entry entry) {
		return entry.value().length + 3L * (KEY_BYTES + key.cache().getBytes(StandardCharsets.UTF_8).length);
	}

	record Key(String cache, UUID digest) {
	}

	record Period(String cache, long startMillis) {
	}

}
