package dev.viewstamped.benchmark.ours;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import dev.viewstamped.benchmark.Kv;
import dev.viewstamped.benchmark.Operation;
import dev.viewstamped.benchmark.Settings;
import dev.viewstamped.internal.transport.EchoSocket;

/**
 * Echoes the key and value over one WebSocket connection, with one message per frame.
 * Nothing is stored, and every reply is 0.
 */
final class EchoConnection implements Kv {

	private final Map<Integer, CompletableFuture<Long>> waiting = new ConcurrentHashMap<>();

	private final EchoSocket socket;

	EchoConnection(String path) throws Exception {
		URI uri = URI.create("ws://" + Settings.address(0) + path);
		this.socket = EchoSocket.connect(uri, EchoConfiguration.MAX_MESSAGE_BYTES,
				(from, message) -> this.waiting.remove(message.getInt()).complete(0L));
	}

	@Override
	public CompletableFuture<Long> put(Operation operation) {
		CompletableFuture<Long> echo = new CompletableFuture<>();
		this.waiting.put(operation.lane(), echo);
		ByteBuffer message = EchoSocket.message(Integer.BYTES + operation.commandBytes());
		int start = message.position();
		message.putInt(operation.lane()).put(operation.command()).position(start);
		try {
			this.socket.send(message);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return echo;
	}

	@Override
	public void close() throws IOException {
		this.socket.close();
	}

}
