package dev.viewstamped.internal.map.key;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.YearMonth;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * Order-preserving encoding of scalar map keys, such as strings, numbers, times and
 * enums.
 */
record KeyScalar<T>(BiConsumer<T, KeyOutput> writer, Function<KeyInput, T> reader) implements KeyFormat<T> {

	private static final Map<Class<?>, KeyScalar<?>> KNOWN = new HashMap<>();

	static {
		add(String.class, (value, out) -> out.writeString(value), KeyInput::readString);
		add(Long.class, (value, out) -> out.writeNumber(value), KeyInput::readLong);
		add(Integer.class, (value, out) -> out.writeNumber(value), (in) -> Math.toIntExact(in.readLong()));
		add(Short.class, (value, out) -> out.writeNumber(value), (in) -> in.readBigInteger().shortValueExact());
		add(Byte.class, (value, out) -> out.writeNumber(value), (in) -> in.readBigInteger().byteValueExact());
		add(BigInteger.class, (value, out) -> out.writeNumber(value), KeyInput::readBigInteger);
		add(Double.class, (value, out) -> out.writeNumber(value), KeyInput::readDouble);
		add(Float.class, (value, out) -> out.writeNumber(value.doubleValue()), (in) -> (float) in.readDouble());
		add(BigDecimal.class, (value, out) -> out.writeNumber(value), KeyInput::readBigDecimal);
		add(Boolean.class, (value, out) -> out.writeNumber(value ? 1 : 0), (in) -> in.readLong() == 1);
		add(Partition.class, (value, out) -> out.writeRaw(value.prefix()), KeyInput::readPartition);
		add(UUID.class, (value, out) -> out.writeUuid(value), KeyInput::readUuid);
		add(Instant.class, (value, out) -> {
			out.writeNumber(value.getEpochSecond());
			out.writeNumber(value.getNano());
		}, (in) -> Instant.ofEpochSecond(in.readLong(), in.readLong()));
		add(LocalDate.class, (value, out) -> out.writeNumber(value.toEpochDay()),
				(in) -> LocalDate.ofEpochDay(in.readLong()));
		add(LocalDateTime.class, (value, out) -> {
			out.writeNumber(value.toLocalDate().toEpochDay());
			out.writeNumber(value.toLocalTime().toNanoOfDay());
		}, (in) -> LocalDate.ofEpochDay(in.readLong()).atTime(LocalTime.ofNanoOfDay(in.readLong())));
		add(YearMonth.class, (value, out) -> {
			out.writeNumber(value.getYear());
			out.writeNumber(value.getMonthValue());
		}, (in) -> YearMonth.of(Math.toIntExact(in.readLong()), Math.toIntExact(in.readLong())));
	}

	private static <T> void add(Class<T> type, BiConsumer<T, KeyOutput> writer, Function<KeyInput, T> reader) {
		KNOWN.put(type, new KeyScalar<>(writer, reader));
	}

	static @Nullable KeyScalar<?> of(Class<?> type) {
		return type.isEnum() ? EnumNames.format(type) : KNOWN.get(type);
	}

	/** Return the reader for a name in {@link KeySchema#encoding()}, if it is known. */
	static @Nullable Function<KeyInput, ?> readerOf(String name) {
		if (name.equals("Integer")) {
			return KeyInput::readIntegral;
		}
		return KNOWN.entrySet()
			.stream()
			.filter((known) -> known.getKey().getSimpleName().equals(name))
			.findAny()
			.map((known) -> known.getValue().reader())
			.orElse(null);
	}

	@Override
	public void write(T value, KeyOutput out) {
		this.writer.accept(value, out);
	}

	@Override
	public T read(KeyInput in) {
		return this.reader.apply(in);
	}

}
