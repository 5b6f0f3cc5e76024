package dev.viewstamped.internal.wire;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.GetState;
import dev.viewstamped.internal.protocol.message.HelloResponse;
import dev.viewstamped.internal.protocol.message.NewBase;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorRequest;
import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrimaryLocation;
import dev.viewstamped.internal.protocol.message.Propose;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.message.RestoreStatus;
import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.Digest;
import dev.viewstamped.internal.protocol.model.GroupChange;
import dev.viewstamped.internal.protocol.model.GroupChange.MemberProgress;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.Holdings;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Standby;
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
	private static final Map<Object, Integer> SINCE = Map.of(Operation.UPGRADE, 10, OperatorCommand.UPGRADE, 10,
			NewBase.class, 15);

	/** The names that fields had when the golden files were recorded. */
	private static final Map<String, String> ORIGINAL_NAMES = Map.ofEntries(
			Map.entry("Prepare.legacyReplier", "replier"), Map.entry("Forward.senderReplies", "answered"),
			Map.entry("GetPages.requestNumber", "question"), Map.entry("Hello.processId", "boot"),
			Map.entry("HelloResponse.processId", "boot"), Map.entry("HelloResponse.status", "standing"),
			Map.entry("HelloResponse.mayBootstrap", "mayForm"), Map.entry("Join.processId", "boot"),
			Map.entry("NewPages.requestNumber", "question"), Map.entry("NewPages.remainingBytes", "rest"),
			Map.entry("Propose.processIds", "boots"), Map.entry("Standby.processId", "boot"));

	/** The replier that each request had in the versions before 12. */
	private final Map<Request, Integer> legacyRepliers;

	private final SplittableRandom random;

	private final int version;

	public RandomMessages(long seed) {
		this(seed, Versions.NEWEST_PROTOCOL);
	}

	RandomMessages(long seed, int version) {
		this(seed, version, new HashMap<>());
	}

	private RandomMessages(long seed, int version, Map<Request, Integer> legacyRepliers) {
		this.legacyRepliers = legacyRepliers;
		this.random = new SplittableRandom(seed);
		this.version = version;
	}

	/**
	 * Return whether the given protocol version supports a message type or constant.
	 */
	static boolean isIn(int version, Object element) {
		return SINCE.getOrDefault(element, 0) <= version;
	}

	/**
	 * Return the backup that an older client would have named in a generated request.
	 */
	int legacyReplier(Request request) {
		return Objects.requireNonNull(this.legacyRepliers.get(request));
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
		if (this.version < 10 && raw == Build.class) {
			return Build.OLDEST;
		}
		if (this.version < 10 && raw == Versions.class) {
			return Versions.FIRST;
		}
		if (this.version < 11 && name.equals("stateQuotaBytes")) {
			return Long.MAX_VALUE;
		}
		if (name.equals("replicationQuorumMax")) {
			return (this.version < 15) ? OperatorRequest.INHERIT : this.random.nextInt(-1, 200);
		}
		if (this.version < 15 && raw == Holdings.class) {
			return Holdings.UNKNOWN;
		}
		if (this.version < 15 && raw == MemberKind.class) {
			return MemberKind.FULL;
		}
		if (name.equals("skipBytes") && (this.version < 15 || this.random.nextBoolean())) {
			return GetState.NEVER_SKIP;
		}
		if (this.version < 15 && name.equals("monotonicNanos")) {
			return Pong.NO_CLOCK;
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
		return (this.version < 15 || this.random.nextBoolean()) ? configuration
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
				(Versions) value(Versions.class, "versions"));
	}

	private Object field(long seed, Type type, String name) {
		return new RandomMessages(seed + name.hashCode(), this.version, this.legacyRepliers).value(type, name);
	}

	private Object record(Class<?> type) {
		RecordComponent[] components = type.getRecordComponents();
		Object[] values = new Object[components.length];
		long seed = this.random.nextLong();
		for (int i = 0; i < components.length; i++) {
			String name = components[i].getName();
			values[i] = field(seed, components[i].getGenericType(),
					ORIGINAL_NAMES.getOrDefault(type.getSimpleName() + "." + name, name));
		}
		if ((type == HelloResponse.class || type == Propose.class)
				&& (this.version < 14 || this.random.nextBoolean())) {
			values[values.length - 1] = null;
		}
		if (type == RestoreStatus.class) {
			values[this.random.nextInt(2)] = null;
		}
		if (this.version < 11 && type == HelloResponse.class) {
			values[values.length - 2] = new Versions(this.version, 0);
		}
		if (this.version < 11 && type == Propose.class) {
			values[values.length - 2] = Versions.FIRST;
		}
		if (this.version < 12 && (type == Prepare.class || type == Commit.class)) {
			values[1] = ((CrashVector) values[2]).length() > 0;
		}
		boolean endsWithMember = type == PrimaryLocation.class || type == Prepare.class;
		if (endsWithMember && (this.random.nextBoolean() || (type == Prepare.class && this.version >= 12))) {
			values[values.length - 1] = -1;
		}
		boolean namesReplier = type == Request.class && !this.random.nextBoolean();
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
			Object record = type.getDeclaredConstructor(types).newInstance(values);
			if (record instanceof Request request) {
				this.legacyRepliers.put(request, namesReplier ? (int) field(seed, int.class, "replier") : -1);
			}
			return record;
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
