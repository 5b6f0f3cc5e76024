package dev.viewstamped.benchmark.sofajraft;

import java.io.Serializable;

/**
 * A request. SOFAJRaft's RPC serializer requires a class with a field.
 */
public final class PutRequest implements Serializable {

	private static final long serialVersionUID = 1L;

	final byte[] command;

	PutRequest(byte[] command) {
		this.command = command;
	}

}
