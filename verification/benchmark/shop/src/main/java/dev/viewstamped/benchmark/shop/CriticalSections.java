package dev.viewstamped.benchmark.shop;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Detects two holders of a lock, through memory that the processes share. */
final class CriticalSections {

	private static final int SLOTS = 1 << 16;

	private static final VarHandle SLOT = MethodHandles.byteBufferViewVarHandle(int[].class, ByteOrder.nativeOrder());

	private final ByteBuffer occupied;

	CriticalSections(Path file) throws IOException {
		try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ,
				StandardOpenOption.WRITE)) {
			this.occupied = channel.map(FileChannel.MapMode.READ_WRITE, 0, (long) SLOTS * Integer.BYTES);
		}
	}

	/** Enter and leave a section, and return whether nobody else was in it. */
	boolean pass(int slot) {
		int offset = slot * Integer.BYTES;
		boolean alone = (int) SLOT.getAndAdd(this.occupied, offset, 1) == 0;
		return (int) SLOT.getAndAdd(this.occupied, offset, -1) == 1 && alone;
	}

}
