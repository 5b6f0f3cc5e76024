package dev.viewstamped.internal.json.direct;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Base64;
import java.util.UUID;
import java.util.function.Function;

import dev.viewstamped.internal.json.mapper.LimitedNumbers;
import dev.viewstamped.internal.json.mapper.NotDirectException;
import org.jspecify.annotations.Nullable;

/**
 * {@link DirectCodec} for the most common values that are a single JSON token.
 */
enum ScalarCodec implements DirectCodec {

	LONG(Long.class) {
		@Override
		void format(Object value, JsonOutput out) {
			out.writeDecimal((Long) value);
		}

		@Override
		public Object read(JsonInput in) throws NotDirectException {
			return in.readLong();
		}
	},

	INTEGER(Integer.class) {
		@Override
		void format(Object value, JsonOutput out) {
			out.writeDecimal((Integer) value);
		}

		@Override
		public Object read(JsonInput in) throws NotDirectException {
			return Math.toIntExact(in.readLong());
		}
	},

	BOOLEAN(Boolean.class) {
		@Override
		public Object read(JsonInput in) throws NotDirectException {
			return readLiteral(in, Boolean::valueOf);
		}
	},

	DOUBLE(Double.class) {
		@Override
		void format(Object value, JsonOutput out) throws NotDirectException {
			NotDirectException.require(Double.isFinite((Double) value));
			super.format(value, out);
		}

		@Override
		public Object read(JsonInput in) throws NotDirectException {
			Double value = readLiteral(in, Double::valueOf);
			NotDirectException.require(Double.isFinite(value));
			return value;
		}
	},

	DECIMAL(BigDecimal.class) {
		@Override
		void format(Object value, JsonOutput out) throws NotDirectException {
			NotDirectException.require(((BigDecimal) value).precision() <= LimitedNumbers.MAX_DIGITS);
			super.format(value, out);
		}

		@Override
		public Object read(JsonInput in) throws NotDirectException {
			return readLiteral(in, BigDecimal::new);
		}
	},

	ID(UUID.class) {
		@Override
		void format(Object value, JsonOutput out) {
			out.writeQuoted(ascii(value));
		}

		@Override
		public Object read(JsonInput in) throws NotDirectException {
			String text = in.readUnescaped();
			UUID id = UUID.fromString(text);
			NotDirectException.require(id.toString().equals(text));
			return id;
		}
	},

	DATE(LocalDate.class) {
		@Override
		void format(Object value, JsonOutput out) {
			out.writeQuoted(ascii(value));
		}

		@Override
		public Object read(JsonInput in) throws NotDirectException {
			return LocalDate.parse(in.readUnescaped());
		}
	},

	BYTES(byte[].class) {
		@Override
		public Object write(Object value, JsonOutput out) {
			out.writeQuoted(Base64.getEncoder().encode((byte[]) value));
			return ((byte[]) value).clone();
		}

		@Override
		public Object read(JsonInput in) throws NotDirectException {
			String text = in.readUnescaped();
			byte[] bytes = Base64.getDecoder().decode(text);
			// The decoder accepts other padding than the encoder writes
			byte[] rest = Arrays.copyOfRange(bytes, bytes.length - bytes.length % 3, bytes.length);
			NotDirectException.require(text.endsWith(Base64.getEncoder().encodeToString(rest)));
			return bytes;
		}
	};

	private final Class<?> type;

	ScalarCodec(Class<?> type) {
		this.type = type;
	}

	static @Nullable ScalarCodec of(Class<?> type) {
		return Arrays.stream(values()).filter((codec) -> codec.type == type).findFirst().orElse(null);
	}

	@Override
	public Object write(Object value, JsonOutput out) throws NotDirectException {
		NotDirectException.require(value.getClass() == this.type);
		format(value, out);
		return value;
	}

	void format(Object value, JsonOutput out) throws NotDirectException {
		out.writeRaw(ascii(value));
	}

	static byte[] ascii(Object value) {
		return value.toString().getBytes(StandardCharsets.ISO_8859_1);
	}

	/**
	 * Parse a literal, and accept only its canonical form, as Java is laxer than JSON.
	 */
	static <T> T readLiteral(JsonInput in, Function<String, T> parser) throws NotDirectException {
		String text = in.readLiteral();
		NotDirectException.require(text.length() <= LimitedNumbers.MAX_DIGITS);
		T value = parser.apply(text);
		NotDirectException.require(text.equals(value.toString()));
		return value;
	}

}
