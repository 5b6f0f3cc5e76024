package dev.viewstamped.internal.shard.model;

import java.util.Arrays;

import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/**
 * The JSON format of the records that groups store and send each other. A later release
 * may add properties.
 */
public final class ShardJson {

	private static final JsonMapper MAPPER = JsonMapper.builder()
		.disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
		.addModule(new SimpleModule().addSerializer(long[].class, new NumbersSerializer())
			.addDeserializer(long[].class, new NumbersDeserializer()))
		.build();

	private ShardJson() {
	}

	public static byte[] write(Object value) {
		return MAPPER.writeValueAsBytes(value);
	}

	public static <T> T read(byte[] json, Class<T> type) {
		return read(json, 0, type);
	}

	static <T> T read(byte[] bytes, int start, Class<T> type) {
		return MAPPER.readValue(bytes, start, bytes.length - start, type);
	}

	/**
	 * Writes a {@code long[]} with run-length encoding. This shrinks a group's status,
	 * which has a version for each of the 4,096 slots, because neighbouring slots usually
	 * have the same version.
	 */
	private static final class NumbersSerializer extends ValueSerializer<long[]> {

		@Override
		public void serialize(long[] numbers, JsonGenerator generator, SerializationContext context) {
			ByteWriter out = new ByteWriter(Long.BYTES * 8);
			out.writeNumber(numbers.length);
			int start = 0;
			for (int end = 1; end <= numbers.length; end++) {
				if (end == numbers.length || numbers[end] != numbers[start]) {
					out.writeNumber(end - start);
					out.writeSignedNumber(numbers[start]);
					start = end;
				}
			}
			generator.writeBinary(out.buffer(), 0, out.position());
		}

	}

	private static final class NumbersDeserializer extends ValueDeserializer<long[]> {

		@Override
		public long[] deserialize(JsonParser parser, DeserializationContext context) {
			ByteReader in = new ByteReader(parser.getBinaryValue());
			try {
				long[] numbers = new long[in.readNumber(Partition.SLOTS)];
				int start = 0;
				while (start < numbers.length) {
					int end = start + in.readNumber(numbers.length - start);
					Arrays.fill(numbers, start, end, in.readSignedNumber());
					start = end;
				}
				return numbers;
			}
			catch (MalformedDataException ex) {
				return context.reportInputMismatch(long[].class, "The numbers are malformed: %s", ex.getMessage());
			}
		}

	}

}
