package dev.viewstamped.internal.feature.cache;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
import dev.viewstamped.internal.feature.cache.CacheCommands.Stored;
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

	private static final String ENTRIES = "vr.cache.shared.entries";

	private static final int PERIODS_PER_TIME_TO_LIVE = 16;

	/** The most entries that one command removes, so that it does not hold up others. */
	static final int MAX_REMOVED = 256;

	/** What the quota counts for a key in a tree, apart from the name of the cache. */
	private static final int KEY_BYTES = InternalCommandContext.ENTRY_OVERHEAD_BYTES + 32;

	private final ReplicatedMap<Key, Entry> entries;

	private final ReplicatedMap<Period, Long> sizes;

	private final InvalidationLog log;

	private volatile Map<String, CacheSettings.Shared> declared = Map.of();

	public CacheStore(ReplicatedState state) {
		this.entries = state.map(ENTRIES, Key.class, Entry.class);
		this.sizes = state.map("vr.cache.shared.sizes", Period.class, Long.class);
		this.log = new InvalidationLog(state);
	}

	@Override
	public List<Object> handlers() {
		return List.of(this, this.log);
	}

	void declare(Map<String, CacheSettings.Shared> shared) {
		this.declared = shared;
	}

	/**
	 * Return whether every shared cache that is declared or has entries is reloadable.
	 */
	@Override
	public boolean isExpendable() {
		return this.declared.values().stream().allMatch(CacheSettings.Shared::reloadable)
				&& this.sizes.keys().allMatch((period) -> this.declared.containsKey(period.cache()));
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
	Stored put(Put command, CommandContext context) {
		InternalCommandContext internal = InternalCommandContext.of(context);
		CacheSettings.Shared settings = command.settings();
		long limit = settings.limitBytes(internal.shareBytes(ENTRIES));
		Key key = new Key(command.cache(), command.key());
		Entry before = this.entries.get(key);
		if (before != null && command.ifAbsent()) {
			return new Stored(before, 0, 0, limit);
		}
		if (command.value().length == 0) {
			// The sender has left out a value that is too large for a command
			remove(key);
			this.log.append(command.invalidation());
			return new Stored(null, 1, 0, limit);
		}
		Instant expiry = context.time().plus(settings.timeToLive());
		long periodMillis = settings.timeToLive().toMillis() / PERIODS_PER_TIME_TO_LIVE + 1;
		Entry entry = new Entry(expiry.toEpochMilli() / periodMillis * periodMillis, command.value());
		store(key, entry, expiry);
		this.log.append(command.invalidation());
		long bytes = bytesOf(key, entry);
		if (before != null && bytes <= bytesOf(key, before)) {
			// A full quota must not stop a counter, whose new period adds a few bytes
			internal.useQuotaReserve();
			return new Stored(null, 0, 0, limit);
		}
		long used = measure(new Measure(command.cache()));
		if (settings.reloadable() && bytes > limit) {
			remove(key);
			return new Stored(null, 1, 0, limit);
		}
		if (settings.reloadable()) {
			return new Stored(null, makeRoom(key, Math.max(used - limit, internal.quotaExcessBytes())), 0, limit);
		}
		if (used > limit) {
			// A message listener waits for a full cache, so it must learn if that is
			// futile
			throw new HandlerRefusal(
					"The shared cache '%s' is full: the entry would bring it to %s bytes, and its limit is %s. Nothing was changed. %s"
						.formatted(command.cache(), used, limit, remedy(command.cache(), settings, limit)),
					(bytes > limit) ? Reason.TOO_LARGE : Reason.STATE_FULL);
		}
		return new Stored(null, 0, used, limit);
	}

	private void store(Key key, Entry entry, Instant expiry) {
		remove(key);
		this.entries.putUntil(key, entry, expiry);
		Period period = new Period(key.cache(), entry.period());
		Instant end = this.sizes.expiresAt(period);
		this.sizes.putUntil(period, this.sizes.getOrDefault(period, 0L) + bytesOf(key, entry),
				(end != null && end.isAfter(expiry)) ? end : expiry);
	}

	/**
	 * Evict the entries that follow a new one, which are random because keys are digests.
	 * If those do not suffice, evict the new one too.
	 * @return the number of evictions
	 */
	private int makeRoom(Key added, long excessBytes) {
		int evictions = 0;
		for (long left = excessBytes; left > 0; evictions++) {
			Key victim = this.entries.range(added, null)
				.keys()
				.skip(1)
				.findFirst()
				.filter((next) -> next.cache().equals(added.cache()))
				.or(() -> this.entries.startingWith(added.cache()).keys().findFirst())
				.orElseThrow();
			if (victim.equals(added) || evictions == MAX_REMOVED) {
				remove(added);
				return evictions + 1;
			}
			left -= bytesOf(victim, Objects.requireNonNull(this.entries.get(victim)));
			remove(victim);
		}
		return evictions;
	}

	static String remedy(String cache, CacheSettings.Shared settings, long limitBytes) {
		String prefix = "vr.cache.shared" + (cache.matches("[\\w-]+") ? "." + cache : "[" + cache + "]");
		return "If its values can be loaded again, set %s.reloadable=true, so that it evicts entries. Otherwise, shorten its time to live, or increase %s"
			.formatted(prefix,
					(limitBytes < settings.maxBytes())
							? "vr.limits.state-shares.caches, which is too small for the sizes of all shared caches"
							: prefix + ".max-size");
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
					(_, size) -> (size != null && size > bytes) ? size - bytes : null);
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
