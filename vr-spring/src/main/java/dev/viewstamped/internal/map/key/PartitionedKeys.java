package dev.viewstamped.internal.map.key;

import java.nio.ByteBuffer;
import java.util.Arrays;

import org.springframework.util.Assert;

/**
 * Converts the keys of a partitioned map between two encodings. The <em>ordered</em> one
 * sorts by the key's value, and begins with one null-marker byte for each record that
 * encloses the partition key. The <em>stored</em> one replaces these bytes with the
 * header of the {@link Partition}, so it sorts by slot first.
 *
 * @param depth the number of nested records that enclose the partition key
 * @param partitionKeyType the type of the partition key
 */
record PartitionedKeys(int depth, Class<?> partitionKeyType) {

	static PartitionedKeys of(Class<?> declared) {
		Class<?> keyType = UnderlyingKeys.typeOf(declared);
		Partition.checkType(keyType);
		if (!keyType.isRecord()) {
			return new PartitionedKeys(0, keyType);
		}
		PartitionedKeys first = of(keyType.getRecordComponents()[0].getType());
		return new PartitionedKeys(first.depth + 1, first.partitionKeyType);
	}

	/**
	 * Return the partition of a partition key, or of a record that starts with one. The
	 * type is checked, because a wrong type would silently select an empty partition.
	 */
	Partition partitionOf(Object key) {
		Partition partition = Partition.of(key);
		Class<?> given = UnderlyingKeys.unwrap(key).getClass();
		Class<?> type = given.isRecord() ? of(given).partitionKeyType : given;
		Assert.isTrue(
				this.partitionKeyType.isAssignableFrom(type)
						|| (this.partitionKeyType == Long.class && type == Integer.class),
				() -> "'%s' is a %s, but the partition keys have the type %s".formatted(partition, type.getName(),
						this.partitionKeyType.getName()));
		return partition;
	}

	byte[] toStored(Partition partition, byte[] ordered) {
		return ByteBuffer.allocate(Partition.HEADER_BYTES + ordered.length - this.depth)
			.put(partition.prefix(), 0, Partition.HEADER_BYTES)
			.put(ordered, this.depth, ordered.length - this.depth)
			.array();
	}

	byte[] toOrdered(byte[] stored, int start, int end) {
		int length = end - start - Partition.HEADER_BYTES;
		byte[] ordered = new byte[this.depth + length];
		Arrays.fill(ordered, 0, this.depth, (byte) 1);
		System.arraycopy(stored, end - length, ordered, this.depth, length);
		return ordered;
	}

}
