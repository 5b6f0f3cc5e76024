package dev.viewstamped.internal.map.key;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;

import dev.viewstamped.internal.spi.log.UserText;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * The entries of all partitioned maps that have the same partition key. A partition is
 * identified by the bytes with which their stored keys begin: the slot, the length of the
 * encoded partition key, and that key. Partitions and slots are therefore ranges of the
 * trees, which a replica can find without any class of the application.
 */
public final class Partition {

	/** The number of slots. It is part of the stored format and can never change. */
	public static final int SLOTS = 4096;

	static final int HEADER_BYTES = 2 * Short.BYTES;

	/** The key size limit, which lets all keys of a call fit into one lock request. */
	private static final int MAX_KEY_BYTES = 512;

	private static final ClassValue<KeyFormat<Object>> FORMATS = new ClassValue<>() {

		@Override
		@SuppressWarnings("unchecked")
		protected KeyFormat<Object> computeValue(Class<?> type) {
			return (KeyFormat<Object>) KeyFormat.of(type, List.of());
		}

	};

	private final byte[] prefix;

	/** The partition key, or {@code null} if only its encoded bytes are known. */
	private final @Nullable Object key;

	private Partition(byte[] prefix, @Nullable Object key) {
		this.prefix = prefix;
		this.key = key;
	}

	/**
	 * Return the partition of a key.
	 * @param declared a key; a record stands for its first component
	 * @throws IllegalArgumentException if the key is not a valid partition key
	 */
	public static Partition of(Object declared) {
		Object key = UnderlyingKeys.unwrap(declared);
		KeyFormat<Object> format = FORMATS
			.get((key instanceof Enum<?> constant) ? constant.getDeclaringClass() : key.getClass());
		if (format instanceof KeyRecord record) {
			Object first = record.components().isEmpty() ? null : record.access().get(key, 0);
			Assert.notNull(first, () -> "The first component of %s is its partition key, and must not be null"
				.formatted(UserText.of(key)));
			return of(first);
		}
		KeyOutput out = new KeyOutput(true);
		format.write(key, out);
		byte[] encoded = out.toByteArray();
		if (encoded.length > MAX_KEY_BYTES) {
			throw new IllegalArgumentException(
					"The partition key '%.40s...' has %s bytes, but at most %s are allowed. Use a shorter ID"
						.formatted(key, encoded.length, MAX_KEY_BYTES));
		}
		CRC32C checksum = new CRC32C();
		checksum.update(encoded);
		byte[] prefix = Arrays.copyOf(slotPrefix((int) (checksum.getValue() % SLOTS)), HEADER_BYTES + encoded.length);
		prefix[2] = (byte) (encoded.length >>> Byte.SIZE);
		prefix[3] = (byte) encoded.length;
		System.arraycopy(encoded, 0, prefix, HEADER_BYTES, encoded.length);
		return new Partition(prefix, key);
	}

	/**
	 * Check that the values of a type are partition keys.
	 * @throws IllegalArgumentException if they are not; the message suggests a fix
	 */
	public static void checkType(Class<?> type) {
		Assert.isTrue(!(FORMATS.get(type) instanceof KeyRecord record) || !record.components().isEmpty(),
				() -> "%s has no component that could be the partition key. Add one".formatted(type.getName()));
	}

	/**
	 * Return the partition whose prefix is part of a stored key.
	 */
	public static Partition at(byte[] stored, int offset) {
		int length = (stored[offset + 2] & 0xff) << Byte.SIZE | (stored[offset + 3] & 0xff);
		return new Partition(Arrays.copyOfRange(stored, offset, offset + HEADER_BYTES + length), null);
	}

	/**
	 * Return the slot at the start of a prefix or a stored key.
	 */
	public static int slotOf(byte[] stored) {
		return (stored[0] & 0xff) << Byte.SIZE | (stored[1] & 0xff);
	}

	/**
	 * Return the bytes with which the prefixes of all partitions in a slot begin.
	 */
	public static byte[] slotPrefix(int slot) {
		return new byte[] { (byte) (slot >>> Byte.SIZE), (byte) slot };
	}

	/**
	 * Return the partition key, or {@code null} if only its encoded bytes are known.
	 */
	public @Nullable Object key() {
		return this.key;
	}

	/**
	 * Return whether a key prefix selects a whole slot, as opposed to one partition.
	 */
	public static boolean isSlot(byte[] prefix) {
		return prefix.length == Short.BYTES;
	}

	public int slot() {
		return slotOf(this.prefix);
	}

	/**
	 * Return the bytes with which the stored keys of this partition begin.
	 * @return the bytes, which must not be modified
	 */
	public byte[] prefix() {
		return this.prefix;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof Partition partition && Arrays.equals(this.prefix, partition.prefix);
	}

	@Override
	public int hashCode() {
		return Arrays.hashCode(this.prefix);
	}

	@Override
	public String toString() {
		return Objects
			.requireNonNullElseGet(this.key,
					() -> "0x" + HexFormat.of().formatHex(this.prefix, HEADER_BYTES, this.prefix.length))
			.toString();
	}

}
