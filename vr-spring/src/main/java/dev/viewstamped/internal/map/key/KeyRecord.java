package dev.viewstamped.internal.map.key;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * Order-preserving encoding of composite map keys that are Java records. The components
 * are written in order, each preceded by a presence byte so that {@code null} sorts
 * first.
 *
 * @param access reads and creates the records
 * @param declared the components of the record type, which reflection is slow to list
 * @param components the formats of the components
 */
record KeyRecord(RecordAccess access, List<RecordComponent> declared,
		List<KeyFormat<Object>> components) implements KeyFormat<Object> {

	/**
	 * Return the format for a record type.
	 * @param path the record components that lead from the key type to this type
	 */
	@SuppressWarnings("unchecked")
	static KeyRecord of(Class<?> type, List<RecordComponent> path) {
		List<RecordComponent> declared = List.of(type.getRecordComponents());
		List<KeyFormat<Object>> components = new ArrayList<>();
		try {
			for (RecordComponent component : declared) {
				components.add((KeyFormat<Object>) KeyFormat.of(UnderlyingKeys.typeOf(RecordAccess.field(component)),
						Stream.concat(path.stream(), Stream.of(component)).toList()));
			}
			return new KeyRecord(new RecordAccess(type), declared, components);
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalArgumentException("%s cannot be used in keys: %s".formatted(type.getName(), ex), ex);
		}
	}

	@Override
	public void write(Object value, KeyOutput out) {
		for (int i = 0; i < this.components.size(); i++) {
			writeComponent(i, this.access.get(value, i), out);
		}
	}

	/**
	 * Write the leading components of a record.
	 * @throws IllegalArgumentException if the parts do not match the components
	 */
	void writePrefix(@Nullable Object[] parts, KeyOutput out) {
		Assert.isTrue(parts.length <= this.declared.size(),
				() -> "%s has more components than %s".formatted(Arrays.toString(parts), this.declared));
		for (int i = 0; i < parts.length; i++) {
			RecordComponent component = this.declared.get(i);
			Class<?> type = UnderlyingKeys.typeOf(component.getType());
			Object given = (parts[i] != null) ? UnderlyingKeys.unwrap(parts[i]) : null;
			Object part = (type == Long.class && given instanceof Integer number) ? (Object) number.longValue() : given;
			if (part != null && !type.isInstance(part)) {
				throw new IllegalArgumentException(
						"'%s' is a %s, but the component '%s' of %s is a %s".formatted(part, part.getClass().getName(),
								component.getName(), component.getDeclaringRecord().getName(), type.getName()));
			}
			writeComponent(i, part, out);
		}
	}

	/**
	 * Return the first component in which two records differ, if it is {@code null} in
	 * the second. Decimals compare by number.
	 */
	@Nullable RecordComponent reversingNull(Object from, Object to) {
		for (int i = 0; i < this.components.size(); i++) {
			Object lower = this.access.get(from, i);
			Object upper = this.access.get(to, i);
			if (Arrays.equals(withoutScales(i, lower), withoutScales(i, upper))) {
				continue;
			}
			if (upper == null) {
				return this.declared.get(i);
			}
			return (lower != null && this.components.get(i) instanceof KeyRecord nested)
					? nested.reversingNull(UnderlyingKeys.unwrap(lower), UnderlyingKeys.unwrap(upper)) : null;
		}
		return null;
	}

	private byte[] withoutScales(int index, @Nullable Object part) {
		KeyOutput out = new KeyOutput(false);
		writeComponent(index, part, out);
		return out.toByteArray();
	}

	private void writeComponent(int index, @Nullable Object part, KeyOutput out) {
		out.writeByte((part != null) ? 1 : 0);
		if (part != null) {
			this.components.get(index).write(UnderlyingKeys.unwrap(part), out);
		}
	}

	@Override
	public Object read(KeyInput in) {
		@Nullable Object[] parts = new @Nullable Object[this.components.size()];
		for (int i = 0; i < parts.length; i++) {
			parts[i] = (in.readByte() == 1)
					? UnderlyingKeys.wrap(this.components.get(i).read(in), this.declared.get(i).getType()) : null;
		}
		try {
			return this.access.create(parts);
		}
		catch (Exception ex) {
			throw new IllegalArgumentException("its constructor threw " + ex, ex);
		}
	}

}
