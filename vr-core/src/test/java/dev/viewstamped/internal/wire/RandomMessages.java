package dev.viewstamped.internal.wire;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.GetState;
import dev.viewstamped.internal.protocol.message.HelloResponse;
import dev.viewstamped.internal.protocol.message.PrimaryLocation;
import dev.viewstamped.internal.protocol.message.Propose;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.message.RestoreStatus;
import dev.viewstamped.internal.protocol.message.SlowDown;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.Digest;
import dev.viewstamped.internal.protocol.model.GroupAncestry;
import dev.viewstamped.internal.protocol.model.GroupChange;
import dev.viewstamped.internal.protocol.model.GroupChange.MemberProgress;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.model.Succession;
import dev.viewstamped.internal.protocol.model.Versions;

/**
 * Generates messages with random values in every field of a given protocol version. A
 * field's value depends only on the seed and the field's name, so fields added in a later
 * version do not change the messages of earlier versions.
 */
public class RandomMessages {

	/**
	 * The protocol version that introduced each message type or constant, unless it was
	 * in the first version.
	 */
	private static final Map<Object, Integer> SINCE = Map.of();

	private final SplittableRandom random;

	private final int version;

	public RandomMessages(long seed) {
		this(seed, Versions.NEWEST_PROTOCOL);
	}

	RandomMessages(long seed, int version) {
		this.random = new SplittableRandom(seed);
		this.version = version;
	}

	/**
	 * Return whether the given protocol version supports a message type or constant.
	 */
	static boolean isIn(int version, Object element) {
		return SINCE.getOrDefault(element, 0) <= version;
	}

	public <T> T next(Class<T> type) {
		return type.cast(value(type, type.getSimpleName()));
	}

	private Object value(Type type, String name) {
		if (type instanceof ParameterizedType list) {
			List<Object> values = new ArrayList<>();
			int size = this.random.nextInt(4);
			for (int i = 0; i < size; i++) {
				values.add(value(list.getActualTypeArguments()[0], name));
			}
			return values;
		}
		Class<?> raw = (Class<?>) type;
		if (name.equals("replicationQuorumMax")) {
			return this.random.nextInt(-1, 200);
		}
		if (name.equals("skipBytes") && this.random.nextBoolean()) {
			return GetState.NEVER_SKIP;
		}
		if (raw == long.class) {
			return number(name);
		}
		if (raw == Digest.class) {
			return new Digest(this.random.nextLong(), this.random.nextLong(), this.random.nextLong(),
					this.random.nextLong());
		}
		if (raw == int.class || raw == Integer.class) {
			return this.random.nextInt(1 << 16);
		}
		if (raw == boolean.class) {
			return this.random.nextBoolean();
		}
		if (raw == UUID.class) {
			return new UUID(this.random.nextLong(), this.random.nextLong());
		}
		if (raw == byte[].class) {
			byte[] bytes = new byte[this.random.nextInt(300)];
			this.random.nextBytes(bytes);
			return bytes;
		}
		if (raw.isEnum()) {
			return any(raw.getEnumConstants());
		}
		if (raw == Long.class) {
			return number(name);
		}
		if (raw == String.class) {
			return "é".repeat(this.random.nextInt(5)) + this.random.nextInt();
		}
		if (raw == Configuration.class) {
			return configuration();
		}
		if (raw == Membership.class) {
			return membership();
		}
		if (raw == CrashVector.class) {
			return CrashVector.of(this.random.longs(this.random.nextInt(6), 0, Long.MAX_VALUE).toArray());
		}
		if (raw == History.class) {
			return history();
		}
		if (raw == ClientMessage.class) {
			return value((Class<?>) any(raw.getPermittedSubclasses()), name);
		}
		return record(raw);
	}

	private Object any(Object[] values) {
		List<Object> known = Arrays.stream(values).filter((value) -> isIn(this.version, value)).toList();
		return known.get(this.random.nextInt(known.size()));
	}

	private long number(String name) {
		if (name.equals("sentAtNanos")) {
			return this.random.nextLong();
		}
		return this.random.nextLong(Long.MAX_VALUE) >>> this.random.nextInt(63);
	}

	private History history() {
		List<History.Run> runs = new ArrayList<>();
		long[] ops = this.random.longs(this.random.nextInt(5), 1, Long.MAX_VALUE).sorted().distinct().toArray();
		for (int i = 0; i < ops.length; i++) {
			runs.add(new History.Run(i / 2, i * 3L + 1, ops[i]));
		}
		long beginOp = (ops.length > 0) ? this.random.nextLong(ops[0]) : this.random.nextLong(Long.MAX_VALUE);
		return new History(new Viewstamp(0, this.random.nextLong(2), beginOp), runs);
	}

	private Configuration configuration() {
		List<Member> members = new ArrayList<>();
		int memberId = this.random.nextInt(100);
		for (int i = this.random.nextInt(5); i >= 0; i--) {
			members.add(new Member(memberId, (String) value(String.class, "address")));
			memberId += 1 + this.random.nextInt(100);
		}
		Configuration configuration = new Configuration(number("epoch"), members);
		return this.random.nextBoolean() ? configuration
				: configuration.withReplicationQuorumMax(this.random.nextInt(2, 200));
	}

	private Membership membership() {
		Configuration configuration = configuration();
		List<Long> incarnations = configuration.members().stream().map((member) -> number("incarnation")).toList();
		List<Standby> standbys = new ArrayList<>();
		for (int i = this.random.nextInt(4); i > 0; i--) {
			standbys.add((Standby) record(Standby.class));
		}
		return new Membership(configuration, incarnations, this.random.nextBoolean() ? configuration() : null,
				(Viewstamp) record(Viewstamp.class), standbys, this.random.nextInt(1 << 16), number("checkedEpoch"),
				(Versions) value(Versions.class, "versions"), ancestry());
	}

	private GroupAncestry ancestry() {
		return this.random.nextBoolean() ? new GroupAncestry(List.of(), configuration().members(), null, 0)
				: new GroupAncestry(List.of((UUID) value(UUID.class, "group"), (UUID) value(UUID.class, "predecessor")),
						configuration().members(), (Succession) record(Succession.class), this.random.nextInt(2));
	}

	private Object field(long seed, Type type, String name) {
		return new RandomMessages(seed + name.hashCode(), this.version).value(type, name);
	}

	private Object record(Class<?> type) {
		RecordComponent[] components = type.getRecordComponents();
		Object[] values = new Object[components.length];
		long seed = this.random.nextLong();
		for (int i = 0; i < components.length; i++) {
			values[i] = field(seed, components[i].getGenericType(), components[i].getName());
		}
		if ((type == HelloResponse.class || type == Propose.class) && this.random.nextBoolean()) {
			values[values.length - 1] = null;
		}
		if (type == SlowDown.class && this.random.nextBoolean()) {
			values[1] = null;
		}
		if (type == RestoreStatus.class) {
			values[this.random.nextInt(2)] = null;
		}
		if (type == PrimaryLocation.class && this.random.nextBoolean()) {
			values[values.length - 1] = -1;
		}
		if (type == Request.class && !List.of(values).contains(Operation.COMMAND)) {
			values[values.length - 2] = this.random.nextBoolean() ? Operation.REGISTER : Operation.ACKNOWLEDGE;
			values[values.length - 1] = new byte[0];
		}
		if (type == GroupChange.class && this.random.nextBoolean()) {
			values[values.length - 1] = null;
		}
		if (type == MemberProgress.class && this.random.nextBoolean()) {
			values[values.length - 1] = -1L;
		}
		try {
			Class<?>[] types = Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
			return type.getDeclaredConstructor(types).newInstance(values);
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
