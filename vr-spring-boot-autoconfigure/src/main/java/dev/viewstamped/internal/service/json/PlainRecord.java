package dev.viewstamped.internal.service.json;

import java.nio.charset.StandardCharsets;
import java.util.List;

import dev.viewstamped.internal.protocol.codec.ByteWriter;
import org.jspecify.annotations.Nullable;

/**
 * Fast JSON codec for records that have only simple components and no Jackson
 * annotations, and for argument lists of the same form.
 *
 * @param access reads and creates the records
 * @param properties the components, in serialization order
 */
record PlainRecord(Components access, List<Property> properties) implements PlainType {

	private static final byte[] NULL = "null".getBytes(StandardCharsets.US_ASCII);

	@Override
	public boolean write(Object value, ByteWriter out) {
		@Nullable Object[] components = new @Nullable Object[this.properties.size()];
		out.writeByte('{');
		boolean first = true;
		for (Property property : this.properties) {
			if (!first) {
				out.writeByte(',');
			}
			first = false;
			out.writeRaw(property.name);
			Object component = this.access.get(value, property.index);
			components[property.index] = component;
			if (component == null) {
				out.writeRaw(NULL);
			}
			else if (!property.type.write(component, out)) {
				return false;
			}
		}
		out.writeByte('}');
		return this.access.retains(components);
	}

	@Override
	public Object read(PlainInput in) {
		if (!in.take('{')) {
			return UNSUPPORTED;
		}
		@Nullable Object[] components = new @Nullable Object[this.properties.size()];
		boolean first = true;
		for (Property property : this.properties) {
			if ((!first && !in.take(',')) || !in.take(property.name)) {
				return UNSUPPORTED;
			}
			first = false;
			Object component = (property.nullable && in.take(NULL)) ? null : property.type.read(in);
			if (component == UNSUPPORTED) {
				return UNSUPPORTED;
			}
			components[property.index] = component;
		}
		return in.take('}') ? create(components) : UNSUPPORTED;
	}

	private Object create(@Nullable Object[] components) {
		try {
			return this.access.create(components);
		}
		catch (Exception ex) {
			// Fall back to Jackson, which reports the error
			return UNSUPPORTED;
		}
	}

	/**
	 * A record component.
	 *
	 * @param name the encoded property name that precedes the value
	 * @param type the codec for the component
	 * @param nullable whether the component may be {@code null}
	 * @param index the component's index among the constructor arguments
	 */
	record Property(byte[] name, PlainType type, boolean nullable, int index) {

		Property(String name, PlainType type, boolean nullable, int index) {
			this(('"' + name + "\":").getBytes(StandardCharsets.UTF_8), type, nullable, index);
		}

	}

}
