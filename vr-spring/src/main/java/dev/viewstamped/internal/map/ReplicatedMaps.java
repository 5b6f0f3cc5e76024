package dev.viewstamped.internal.map;

import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.viewstamped.MapChange;
import dev.viewstamped.PartitionedMap;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.ValueType;
import dev.viewstamped.internal.json.ValueCodec;
import dev.viewstamped.internal.map.key.EnumNames;
import dev.viewstamped.internal.map.key.KeyCodec;
import dev.viewstamped.internal.protocol.state.Tree;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.support.LibraryNames;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/**
 * Factory for the replicated maps and values that beans use. These objects hold no
 * entries themselves, but delegate to the state of the handler that is running on the
 * calling thread.
 */
public final class ReplicatedMaps implements ReplicatedState {

	private static final int MAX_NAME_LENGTH = 200;

	private final Map<String, Declared> declared = new HashMap<>();

	private final CurrentHandler handlers = new CurrentHandler();

	private final ValueMappers mapper;

	private final Declarations declarations;

	private final List<TypedMap<?, ?>> partitioned = new CopyOnWriteArrayList<>();

	private final List<TypedMap<?, ?>> ofApplication = new CopyOnWriteArrayList<>();

	private final KeyWatch keyWatch = new KeyWatch(this.ofApplication);

	public ReplicatedMaps(ValueMappers mapper) {
		this.mapper = mapper;
		this.declarations = new Declarations(mapper);
	}

	@Override
	public <K, V> ReplicatedMap<K, V> map(String name, Class<K> keyType, Class<V> valueType) {
		return createMap(name, keyType, valueType);
	}

	@Override
	public <K, V> ReplicatedMap<K, V> map(String name, Class<K> keyType, ValueType<V> valueType) {
		return createMap(name, keyType, valueType.type());
	}

	@Override
	public <K, V> PartitionedMap<K, V> partitionedMap(String name, Class<K> keyType, Class<V> valueType) {
		return createPartitionedMap(name, keyType, valueType);
	}

	@Override
	public <K, V> PartitionedMap<K, V> partitionedMap(String name, Class<K> keyType, ValueType<V> valueType) {
		return createPartitionedMap(name, keyType, valueType.type());
	}

	@Override
	public <V> ReplicatedValue<V> value(String name, Class<V> type, V initial) {
		return createValue(name, type, initial);
	}

	@Override
	public <V> ReplicatedValue<V> value(String name, ValueType<V> type, V initial) {
		return createValue(name, type.type(), initial);
	}

	/**
	 * Resolve the map that a listener subscribes to.
	 * @param name the name of the map
	 * @param change the type of the listener's {@link MapChange} parameter
	 * @param declare whether to declare the map if no bean has done so, which is needed
	 * in a process without a replica, where only listeners refer to it
	 * @throws StartupException if there is no such map, or if its key or value type does
	 * not match
	 */
	public synchronized ReplicatedMap<?, ?> resolveForListener(String name, ResolvableType change, boolean declare) {
		Declared known = this.declared.get(name);
		if (known == null && declare) {
			if (change.hasUnresolvableGenerics()) {
				throw new StartupException(
						("The types of the replicated map '%s' are unknown in this application, "
								+ "and %s does not specify them")
							.formatted(name, change),
						"Declare the MapChange parameter with the map's key and value types.");
			}
			return createMap(name, change.getGeneric(0).toClass(), change.getGeneric(1).getType());
		}
		if (known == null) {
			throw new StartupException("There is no replicated map named '%s'".formatted(name),
					"Use one of the maps that beans have declared: %s."
						.formatted(this.ofApplication.stream().map(TypedMap::name).sorted().toList()));
		}
		if (!change.isAssignableFrom(known.change())) {
			throw new StartupException("The changes of '%s' are not assignable to %s".formatted(name, change),
					"Change the parameter type to %s.".formatted(known.change()));
		}
		return known.map();
	}

	/**
	 * Return a partitioned variant of a declared map, to decode its keys. A client needs
	 * this because it infers its maps from the parameter types of its listeners, which do
	 * not show whether a map is partitioned.
	 * @return the map, or an unregistered one with the same types
	 */
	public synchronized TypedMap<?, ?> asPartitioned(String name) {
		Declared known = Objects.requireNonNull(this.declared.get(name));
		return known.map().isPartitioned() ? known.map()
				: new TypedPartitionedMap<>(name, KeyCodec.partitioned(known.change().getGeneric(0).toClass()),
						known.map().valueCodec(), this.handlers, this.declarations);
	}

	public synchronized @Nullable TypedMap<?, ?> find(String name) {
		Declared known = this.declared.get(name);
		return (known != null) ? known.map() : null;
	}

	/**
	 * Encode a key as it appears in the changes of its map.
	 */
	@SuppressWarnings("unchecked")
	public synchronized byte[] encodeKey(String name, Object key) {
		Declared known = Objects.requireNonNull(this.declared.get(name));
		return ((TypedMap<Object, ?>) known.map()).keyCodec().encode(key);
	}

	public KeyWatch keyWatch() {
		return this.keyWatch;
	}

	public CurrentHandler handlers() {
		return this.handlers;
	}

	/**
	 * Prevent the creation of further maps. Idempotent.
	 */
	public void seal() {
		this.declarations.seal();
	}

	/**
	 * Return the declared maps, including those behind replicated values, ordered by
	 * name.
	 */
	public synchronized List<TypedMap<?, ?>> all() {
		return this.declared.values()
			.stream()
			.<TypedMap<?, ?>>map(Declared::map)
			.sorted(Comparator.comparing(TypedMap::name))
			.toList();
	}

	/**
	 * Return the migrations of all maps, in the order in which they run.
	 */
	public List<Migration<?, ?>> migrations() {
		return this.declarations.migrations();
	}

	public <K, V> TypedMap<K, V> createMap(String name, Class<K> keyType, Type valueType) {
		KeyCodec<K> keys = keyCodec(name, keyType, () -> new KeyCodec<>(keyType));
		return register(new TypedMap<K, V>(name, keys, valueCodec(name, valueType), this.handlers, this.declarations),
				keyType, valueType);
	}

	private <K, V> TypedPartitionedMap<K, V> createPartitionedMap(String name, Class<K> keyType, Type valueType) {
		KeyCodec<K> keys = keyCodec(name, keyType, () -> KeyCodec.partitioned(keyType));
		TypedPartitionedMap<K, V> map = new TypedPartitionedMap<>(name, keys, valueCodec(name, valueType),
				this.handlers, this.declarations);
		register(map, keyType, valueType);
		this.partitioned.add(map);
		return map;
	}

	private <K> KeyCodec<K> keyCodec(String name, Class<K> keyType, Supplier<KeyCodec<K>> factory) {
		checkNotNull(name, "keyType", keyType);
		return create(name, "keyType", keyType, () -> {
			KeyCodec<K> codec = factory.get();
			EnumNames.checkAgreement(keyType, this.mapper.json(name));
			return codec;
		});
	}

	private <V> ValueCodec<V> valueCodec(String name, Type valueType) {
		checkNotNull(name, "valueType", valueType);
		if (LibraryNames.isOwn(name, valueType)) {
			return ValueCodec.deferred(valueType, this.mapper.json());
		}
		return create(name, "valueType", valueType, () -> ValueCodec.of(boxed(valueType), this.mapper.json(name)));
	}

	/**
	 * Return the first time after the given one at which an entry of the application's
	 * maps expires, or {@link ExpiryTimes#NEVER}.
	 * @param state returns a tree by its name
	 */
	public long nextExpiryNanos(Function<String, Tree> state, long timeNanos) {
		long nextNanos = ExpiryTimes.NEVER;
		for (TypedMap<?, ?> map : this.ofApplication) {
			Tree times = state.apply(map.expiryTreeName());
			if (times.size() > 0) {
				nextNanos = Math.min(nextNanos, new ExpiryTimes(times, timeNanos).nextNanos());
			}
		}
		return nextNanos;
	}

	public boolean hasPartitioned() {
		return !this.partitioned.isEmpty();
	}

	/**
	 * Find a map that is declared as partitioned, but has unpartitioned entries.
	 * @param state returns a tree by its name
	 * @return the name of the map, or {@code null} if there is none
	 */
	public @Nullable String findMisdeclared(Function<String, Tree> state) {
		for (TypedMap<?, ?> map : this.partitioned) {
			if (state.apply(map.name()).size() > 0
					&& !PartitionedMaps.contains(state.apply(PartitionedMaps.TREE), map.name())) {
				return map.name();
			}
		}
		return null;
	}

	private <V> TypedValue<V> createValue(String name, Type type, @Nullable V initial) {
		checkNotNull(name, "type", type);
		Objects.requireNonNull(initial, () -> "'initial' of value '%s' must not be null".formatted(name));
		ValueCodec<V> values = create(name, "type", type, () -> ValueCodec.of(boxed(type), this.mapper.json(name)));
		byte[] encoded = create(name, "initial", type, () -> values.encode(initial));
		TypedMap<String, V> map = new TypedMap<>(name, KeyCodec.ofValue(), values, this.handlers, this.declarations);
		return new TypedValue<>(register(map, String.class, type), encoded);
	}

	private static <T> T create(String name, String parameter, Type type, Supplier<T> factory) {
		try {
			return factory.get();
		}
		catch (IllegalArgumentException ex) {
			throw new StartupException("The replicated map or value '%s' cannot use %s as its '%s' argument"
				.formatted(name, type.getTypeName(), parameter), ex.getMessage() + ".", ex);
		}
	}

	private synchronized <K, V> TypedMap<K, V> register(TypedMap<K, V> map, Class<K> keyType, Type valueType) {
		String name = map.name();
		checkName(name);
		this.declarations.checkOpen("'%s'".formatted(name));
		ResolvableType change = ResolvableType.forClassWithGenerics(MapChange.class,
				ResolvableType.forType(boxed(keyType)), ResolvableType.forType(boxed(valueType)));
		if (this.declared.putIfAbsent(name, new Declared(map, change)) != null) {
			throw new StartupException("A replicated map or value named '%s' already exists".formatted(name),
					"Choose another name, or share the existing one between the beans.");
		}
		if (!name.startsWith(LibraryNames.PREFIX)) {
			this.ofApplication.add(map);
		}
		return map;
	}

	private static void checkName(String name) {
		Objects.requireNonNull(name, "'name' of a map must not be null");
		if (name.isBlank()) {
			throw new StartupException("The name of a replicated map or value is blank", "Give it a name.");
		}
		if (name.length() > MAX_NAME_LENGTH) {
			throw new StartupException(
					"The name '%s' of a replicated map or value has %s characters".formatted(name, name.length()),
					"Choose a name with at most %s characters.".formatted(MAX_NAME_LENGTH));
		}
	}

	private static void checkNotNull(String name, String parameter, Type type) {
		Objects.requireNonNull(type, () -> "'%s' of '%s' must not be null".formatted(parameter, name));
	}

	/** Kotlin's {@code Long::class.java} is the primitive type. */
	private static Type boxed(Type type) {
		return (type instanceof Class<?> raw) ? ClassUtils.resolvePrimitiveIfNecessary(raw) : type;
	}

	/**
	 * A declared map and the type of its changes.
	 */
	private record Declared(TypedMap<?, ?> map, ResolvableType change) {

	}

}
