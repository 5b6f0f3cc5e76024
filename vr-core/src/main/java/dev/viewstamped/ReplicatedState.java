package dev.viewstamped;

/**
 * Factory for the {@link ReplicatedMap maps} and {@link ReplicatedValue values} that make
 * up the replicated state. Inject it into the beans that handle commands and queries, and
 * create each map or value once, during bean creation. Any other state in these beans is
 * neither replicated nor persisted.
 * <p>
 * A key can be a string, a number, a boolean, a {@code UUID}, an {@code Instant}, a
 * {@code LocalDate}, a {@code LocalDateTime}, a {@code YearMonth}, an enum, or a record
 * of these types. Strings are ordered by code point, numbers and times by value, enums by
 * their name in JSON, UUIDs by their digits, and records by their components. A value can
 * be of any type that Jackson can serialize and deserialize.
 * <p>
 * All methods throw {@link IllegalArgumentException} if the name is blank, longer than
 * 200 characters or already in use, or if the type cannot be stored. They throw
 * {@link IllegalStateException} if the replica has already started.
 */
public interface ReplicatedState {

	/**
	 * Create a replicated map.
	 * @param name a name that is unique within the application
	 * @param keyType the key type
	 * @param valueType the value type
	 * @param <K> the key type
	 * @param <V> the value type
	 * @return the map, which is empty in a new group
	 */
	<K, V> ReplicatedMap<K, V> map(String name, Class<K> keyType, Class<V> valueType);

	/**
	 * Create a replicated map with a generic value type.
	 * @param name a name that is unique within the application
	 * @param keyType the key type
	 * @param valueType the value type, such as {@code new ValueType<List<Item>>() { }}
	 * @param <K> the key type
	 * @param <V> the value type
	 * @return the map, which is empty in a new group
	 */
	<K, V> ReplicatedMap<K, V> map(String name, Class<K> keyType, ValueType<V> valueType);

	/**
	 * <b>Experimental.</b> Create a map whose entries can be spread over several groups.
	 * A map that already has entries cannot become partitioned: move its entries to a map
	 * with a new name.
	 * @param <K> the type of the keys
	 * @param <V> the type of the values
	 * @param name the name, which must stay the same in all releases
	 * @param keyType the class of the keys
	 * @param valueType the class of the values
	 * @return the map
	 */
	<K, V> PartitionedMap<K, V> partitionedMap(String name, Class<K> keyType, Class<V> valueType);

	/**
	 * <b>Experimental.</b> Create a partitioned map with a generic value type.
	 * @param <K> the type of the keys
	 * @param <V> the type of the values
	 * @param name the name, which must stay the same in all releases
	 * @param keyType the class of the keys
	 * @param valueType the type of the values
	 * @return the map
	 */
	<K, V> PartitionedMap<K, V> partitionedMap(String name, Class<K> keyType, ValueType<V> valueType);

	/**
	 * Create a single replicated value.
	 * @param name a name that is unique within the application
	 * @param type the value type
	 * @param initial the value to return until one is set
	 * @param <V> the value type
	 * @return the replicated value
	 */
	<V> ReplicatedValue<V> value(String name, Class<V> type, V initial);

	/**
	 * Create a single replicated value with a generic type.
	 * @param name a name that is unique within the application
	 * @param type the value type
	 * @param initial the value to return until one is set
	 * @param <V> the value type
	 * @return the replicated value
	 */
	<V> ReplicatedValue<V> value(String name, ValueType<V> type, V initial);

}
