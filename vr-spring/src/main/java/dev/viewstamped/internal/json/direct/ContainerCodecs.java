package dev.viewstamped.internal.json.direct;

import java.lang.reflect.Array;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import dev.viewstamped.internal.json.check.CollectionTraits;
import dev.viewstamped.internal.json.check.RoundTripCheck;
import dev.viewstamped.internal.json.mapper.NotDirectException;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ObjectUtils;

/**
 * The {@link DirectCodec DirectCodecs} for values that contain any number of other
 * values.
 */
final class ContainerCodecs {

	private ContainerCodecs() {
	}

	/**
	 * Leave custom collection classes to Jackson, which may write them in any form.
	 */
	private static void requireStandard(Object container) throws NotDirectException {
		NotDirectException
			.require(RoundTripCheck.isJdkClass(container.getClass()) || !CollectionTraits.isCustom(container));
	}

	/**
	 * Codec for lists, sets and queues.
	 *
	 * @param factory creates the collection that Jackson would
	 * @param elements the codec for the elements
	 */
	record OfCollection(Supplier<Collection<@Nullable Object>> factory, DirectCodec elements) implements DirectCodec {

		@Override
		public Collection<@Nullable Object> write(Object value, JsonOutput out) throws Exception {
			requireStandard(value);
			Collection<@Nullable Object> read = this.factory.get();
			out.open('[');
			for (Object element : (Collection<?>) value) {
				out.separate();
				NotDirectException.require(read.add(this.elements.writeNullable(element, out)));
			}
			out.close(']');
			return read;
		}

		@Override
		public Collection<@Nullable Object> read(JsonInput in) throws Exception {
			Collection<@Nullable Object> read = this.factory.get();
			in.open('[');
			while (in.separate()) {
				// Fall back to Jackson if a set drops a duplicate, because the target
				// field's own set may compare elements differently and keep it
				NotDirectException.require(read.add(this.elements.readNullable(in)));
			}
			in.close(']');
			return read;
		}

	}

	/**
	 * Codec for arrays.
	 *
	 * @param elementType the declared type of the elements, which may be primitive
	 * @param list the codec for a list of the same elements
	 */
	record OfArray(Class<?> elementType, OfCollection list) implements DirectCodec {

		@Override
		public Object write(Object value, JsonOutput out) throws Exception {
			return toArray(this.list.write(Arrays.asList(ObjectUtils.toObjectArray(value)), out));
		}

		@Override
		public Object read(JsonInput in) throws Exception {
			return toArray(this.list.read(in));
		}

		private Object toArray(Collection<@Nullable Object> elements) {
			Object array = Array.newInstance(this.elementType, elements.size());
			int index = 0;
			for (Object element : elements) {
				Array.set(array, index++, element);
			}
			return array;
		}

	}

	/**
	 * Codec for maps.
	 *
	 * @param factory creates the map that Jackson would
	 * @param keys the codec for the keys, which writes strings
	 * @param values the codec for the values
	 * @param finisher converts the filled map
	 */
	record OfMap(Supplier<Map<Object, @Nullable Object>> factory, DirectCodec keys, DirectCodec values,
			UnaryOperator<Map<?, ?>> finisher) implements DirectCodec {

		@Override
		public Object write(Object value, JsonOutput out) throws Exception {
			requireStandard(value);
			Map<Object, @Nullable Object> read = this.factory.get();
			out.open('{');
			for (Map.Entry<?, ?> entry : ((Map<?, ?>) value).entrySet()) {
				out.separate();
				Object key = this.keys.write(entry.getKey(), out);
				out.writeByte(':');
				read.put(key, this.values.writeNullable(entry.getValue(), out));
			}
			out.close('}');
			return this.finisher.apply(read);
		}

		@Override
		public Object read(JsonInput in) throws Exception {
			Map<Object, @Nullable Object> read = this.factory.get();
			in.open('{');
			while (in.separate()) {
				in.expectString();
				Object key = this.keys.read(in);
				in.expect(':');
				read.put(key, this.values.readNullable(in));
			}
			in.close('}');
			return this.finisher.apply(read);
		}

	}

	/**
	 * Codec for the numeric keys of a map, which JSON represents as strings.
	 */
	record OfNumericKey(DirectCodec number) implements DirectCodec {

		@Override
		public Object write(Object value, JsonOutput out) throws Exception {
			out.writeByte('"');
			Object read = this.number.write(value, out);
			out.writeByte('"');
			return read;
		}

		@Override
		public Object read(JsonInput in) throws Exception {
			in.expect('"');
			Object read = this.number.read(in);
			in.expect('"');
			return read;
		}

	}

	/**
	 * Codec for {@link Optional}.
	 */
	record OfOptional(DirectCodec content) implements DirectCodec {

		@Override
		public Object write(Object value, JsonOutput out) throws Exception {
			return Optional.ofNullable(this.content.writeNullable(((Optional<?>) value).orElse(null), out));
		}

		@Override
		public Object read(JsonInput in) throws Exception {
			return Optional.ofNullable(this.content.readNullable(in));
		}

		@Override
		public Object nullValue() throws Exception {
			return Optional.ofNullable(this.content.nullValue());
		}

	}

}
