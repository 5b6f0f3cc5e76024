package dev.viewstamped.internal.protocol.replica;

import dev.viewstamped.internal.protocol.replica.port.ReadableState;
import dev.viewstamped.internal.protocol.replica.port.Readers;

/**
 * Nobody beside the loop.
 */
public final class NoReaders implements Readers {

	@Override
	public boolean areWaiting() {
		return false;
	}

	@Override
	public void open(ReadableState state) {
	}

	@Override
	public void close() {
	}

}
