package dev.viewstamped.internal.feature.maintenance;

import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.function.Consumer;

import dev.viewstamped.Command;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedName;
import dev.viewstamped.internal.feature.maintenance.EntryRefusal.Kind;
import dev.viewstamped.internal.json.ValueCodec;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.StateView;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.spi.HandlerRefusal;
import dev.viewstamped.internal.spi.codec.Sha256;
import dev.viewstamped.internal.support.OperatorCall;
import org.jspecify.annotations.Nullable;

/**
 * Handles the commands with which operators replace or delete one entry. They write
 * through the map, as the application's handlers do. Each returns why it has changed
 * nothing, or {@code null} if it has succeeded.
 */
public final class CorrectionCommands {

	private final ReplicatedMaps maps;

	public CorrectionCommands(ReplicatedMaps maps) {
		this.maps = maps;
	}

	/**
	 * Return the digest by which a command names the stored value that it expects.
	 */
	public static String digestOf(byte[] stored) {
		return HexFormat.of().formatHex(Sha256.create().digest(stored));
	}

	@ReplicatedCommand
	@Nullable EntryRefusal replace(ReplaceEntry command) {
		return correct(command.map(), command.key(), command.digest(), (entry) -> entry.replace(command.value()));
	}

	@ReplicatedCommand
	@Nullable EntryRefusal delete(DeleteEntry command) {
		return correct(command.map(), command.key(), command.digest(), StoredEntry::delete);
	}

	private @Nullable EntryRefusal correct(String map, String key, String digest, Consumer<StoredEntry<?, ?>> change) {
		try {
			change.accept(find(EntryLocator.of(map, this.maps), key, digest));
			return null;
		}
		catch (EntryRefusal.Raised ex) {
			return ex.refusal();
		}
	}

	private static <K, V> StoredEntry<K, V> find(EntryLocator<K, V> locator, String text, String digest) {
		TypedMap<K, V> map = locator.map();
		StateView state = locator.state();
		byte[] key = locator.locate(text);
		if (state.ownership().isLocked(map.partitionAt(key))) {
			throw new HandlerRefusal("A transaction or a move has locked the entry's partition. Try again",
					Reason.BUSY);
		}
		byte[] stored = state.expiry(map).isExpired(key) ? null : state.tree(map.name()).get(key);
		if (stored == null) {
			throw Kind.NOT_FOUND.because("No entry has this key. It may have been deleted, or have expired");
		}
		if (!digestOf(stored).equals(digest)) {
			throw Kind.CHANGED.because("The entry has changed since you read it. Read it again");
		}
		return new StoredEntry<>(map, map.keyCodec().decode(key), stored);
	}

	private record StoredEntry<K, V>(TypedMap<K, V> map, K key, byte[] stored) {

		void delete() {
			this.map.remove(this.key);
		}

		void replace(byte[] json) {
			SubmittedValue<V> submitted = SubmittedValue.read(json, this.map.valueCodec());
			if (Arrays.equals(json, this.stored)) {
				return;
			}
			ValueCodec<V> codec = this.map.valueCodec();
			V value = submitted.value();
			boolean readable = isReadable();
			// Properties that only another release knows are kept if they were sent back
			boolean merges = readable && submitted.differenceFrom(() -> codec.encode(value)) != null;
			submitted.checkStoredAs(() -> merges ? codec.replace(this.stored, value) : codec.encode(value));
			Instant expiry = this.map.expiresAt(this.key);
			if (readable) {
				// Without a read, a running migration would convert the value again
				this.map.get(this.key);
			}
			if (!merges) {
				this.map.remove(this.key);
			}
			this.map.putUntil(this.key, value, expiry);
		}

		private boolean isReadable() {
			try {
				this.map.valueCodec().decode(this.stored);
				return true;
			}
			catch (IllegalArgumentException _) {
				return false;
			}
		}

	}

	/**
	 * Replaces the value of an entry, and keeps its expiry time.
	 *
	 * @param map the name of the map
	 * @param key the key, as the operator has written it
	 * @param digest the digest of the value that the operator saw
	 * @param value the new value as JSON
	 * @param operator the name of the operator, if known
	 */
	@ReplicatedName("vr.maps.replace-entry")
	public record ReplaceEntry(String map, String key, String digest, byte[] value,
			@Nullable String operator) implements Command<@Nullable EntryRefusal>, OperatorCall {

	}

	/**
	 * Deletes an entry.
	 *
	 * @param map the name of the map
	 * @param key the key, as the operator has written it
	 * @param digest the digest of the value that the operator saw
	 * @param operator the name of the operator, if known
	 */
	@ReplicatedName("vr.maps.delete-entry")
	public record DeleteEntry(String map, String key, String digest,
			@Nullable String operator) implements Command<@Nullable EntryRefusal>, OperatorCall {

	}

}
