package dev.viewstamped.sample.config.store;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import dev.viewstamped.EntryRange;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.autoconfigure.VrProperties;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * The earlier versions of entries. The current version is not repeated here, so a key
 * that is written once has no history. The history is bounded for each key and as a
 * whole, which the applications {@linkplain Shares share}. Of an application's versions,
 * those that were replaced longest ago are discarded first.
 */
@Component
class History {

	/** Approximate size of a version, without its path and its texts. */
	private static final int OVERHEAD_BYTES = 350;

	/** Limits the additional work of one change after the bound has been lowered. */
	private static final int MAX_EVICTIONS = 200;

	private final ReplicatedMap<VersionKey, Replaced> versions;

	/**
	 * The keys of {@link #versions}, by application and then in the order in which they
	 * were replaced.
	 */
	private final ReplicatedMap<Age, Boolean> ages;

	/** The current version of each deleted entry that still has earlier versions. */
	private final ReplicatedMap<String, Version> deletions;

	private final Shares shares;

	private final int maxVersions;

	History(ReplicatedState state, StoreProperties properties, VrProperties vr) {
		this.versions = state.map("history", VersionKey.class, Replaced.class);
		this.ages = state.map("history-ages", Age.class, Boolean.class);
		this.deletions = state.map("deletions", String.class, Version.class);
		this.maxVersions = properties.history().maxVersions();
		this.shares = new Shares(state, "history", StoreProperties.maxBytes(properties.history().maxSize(), 4, vr));
	}

	/**
	 * Record that an entry has a new version.
	 * @param previous the entry before the change, or {@code null} if it did not exist
	 */
	void record(String path, @Nullable ConfigEntry previous, Version current) {
		String application = applicationOf(path);
		long bytesBefore = this.shares.bytesOf(application);
		Version deletion = this.deletions.get(path);
		if (deletion != null) {
			removeDeletion(path, deletion);
			add(path, deletion, current.revision());
		}
		if (previous != null) {
			add(path, Version.of(previous), current.revision());
		}
		if (current.content() == null) {
			this.deletions.put(path, current);
			this.shares.add(application, sizeOf(path, current));
		}
		if (deletion != null || previous != null) {
			trim(path, this.maxVersions);
			evict(application, bytesBefore, Long.MAX_VALUE);
			evict(application, 0, MAX_EVICTIONS);
		}
	}

	private void add(String path, Version version, long replacedAt) {
		this.versions.put(new VersionKey(path, version.revision()), new Replaced(version, replacedAt));
		this.ages.put(new Age(applicationOf(path), replacedAt, path, version.revision()), true);
		this.shares.add(applicationOf(path), sizeOf(path, version));
	}

	private void evict(String application, long retainedBytes, long maxEvictions) {
		if (this.shares.isExceededBy(application)) {
			this.ages.startingWith(application)
				.keys()
				.limit(maxEvictions)
				.takeWhile((age) -> this.shares.isExceededBy(application)
						&& this.shares.bytesOf(application) > retainedBytes)
				.forEach((age) -> remove(new VersionKey(age.path(), age.revision())));
		}
	}

	/**
	 * Discard all but the latest versions of an entry.
	 * @return the number of discarded versions
	 */
	int trim(String path, int retained) {
		List<VersionKey> surplus = this.versions.startingWith(path).descending().keys().skip(retained).toList();
		surplus.forEach(this::remove);
		return surplus.size();
	}

	/**
	 * Discard the versions of an entry that are not encrypted.
	 */
	void discardPlainVersions(String path) {
		of(path, Long.MAX_VALUE).filter((version) -> version.content() != null && !version.content().secret())
			.forEach((version) -> remove(new VersionKey(path, version.revision())));
	}

	/**
	 * Discard the history of an application's deleted entries until the given amount of
	 * space is free.
	 */
	void discardDeletedEntries(String application, long bytes) {
		long targetBytes = this.shares.bytesOf(application) - bytes;
		deletions(EntryId.prefix(application)).keys()
			.takeWhile((path) -> this.shares.bytesOf(application) > targetBytes)
			.forEach((path) -> trim(path, 0));
	}

	private void remove(VersionKey key) {
		Replaced replaced = Objects.requireNonNull(this.versions.get(key));
		this.versions.remove(key);
		this.ages.remove(new Age(applicationOf(key.path()), replaced.replacedAt(), key.path(), key.revision()));
		this.shares.add(applicationOf(key.path()), -sizeOf(key.path(), replaced.version()));
		Version deletion = this.deletions.get(key.path());
		if (deletion != null && this.versions.startingWith(key.path()).keys().findAny().isEmpty()) {
			removeDeletion(key.path(), deletion);
		}
	}

	private void removeDeletion(String path, Version deletion) {
		this.deletions.remove(path);
		this.shares.add(applicationOf(path), -sizeOf(path, deletion));
	}

	private static String applicationOf(String path) {
		return EntryId.ofPath(path).application();
	}

	private static long sizeOf(String path, Version version) {
		return OVERHEAD_BYTES + 2L * path.length() + applicationOf(path).length() + version.textLength();
	}

	/**
	 * Return the replaced versions of an entry before the given revision, newest first.
	 */
	Stream<Version> of(String path, long beforeRevision) {
		return this.versions.range(new VersionKey(path, 0), new VersionKey(path, beforeRevision))
			.descending()
			.values()
			.map(Replaced::version);
	}

	/**
	 * Return the version that deleted an entry.
	 * @return the version, or {@code null} if the entry exists or has no history
	 */
	@Nullable Version deletion(String path) {
		return this.deletions.get(path);
	}

	EntryRange<String, Version> deletions(String prefix) {
		return this.deletions.startingWith(prefix);
	}

	/**
	 * Return the first path after the given one that has a history.
	 */
	Optional<String> pathAfter(String path) {
		return this.versions.range(new VersionKey(path, Long.MAX_VALUE), null).keys().findFirst().map(VersionKey::path);
	}

	record VersionKey(String path, long revision) {

	}

	record Age(String application, long replacedAt, String path, long revision) {

	}

	record Replaced(Version version, long replacedAt) {

	}

}
