package dev.viewstamped.internal.protocol.codec;

import java.util.EnumSet;
import java.util.List;

import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;

/**
 * Wire format of an enum: the ordinal of the constant, in one byte. New constants must
 * therefore be added last, and must {@linkplain #since declare} the protocol version that
 * introduced them.
 */
public final class EnumFormat<E extends Enum<E>> {

	private final List<E> constants;

	private final int[] since;

	private EnumFormat(List<E> constants, int[] since) {
		this.constants = constants;
		this.since = since;
	}

	public static <E extends Enum<E>> EnumFormat<E> of(Class<E> type) {
		List<E> constants = List.copyOf(EnumSet.allOf(type));
		return new EnumFormat<>(constants, new int[constants.size()]);
	}

	/**
	 * Return a copy of this format in which the given constant is unknown to earlier
	 * protocol versions.
	 * @param version the protocol version that introduced the constant
	 */
	public EnumFormat<E> since(int version, E constant) {
		int[] changed = this.since.clone();
		changed[constant.ordinal()] = version;
		return new EnumFormat<>(this.constants, changed);
	}

	public void write(ByteWriter out, E constant) {
		int ordinal = constant.ordinal();
		if (this.since[ordinal] > out.version()) {
			throw new NotInVersionException(constant.toString(), out.version());
		}
		out.writeByte(ordinal);
	}

	public E read(ByteReader in) throws MalformedDataException {
		int ordinal = in.readByte();
		if (ordinal >= this.since.length || this.since[ordinal] > in.version()) {
			throw new MalformedDataException("Unknown ordinal " + ordinal + "; expected one of " + this.constants);
		}
		return this.constants.get(ordinal);
	}

}
