package dev.viewstamped.internal.runtime;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.replica.EchoService;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import org.jspecify.annotations.Nullable;

/**
 * A service that appends each command to a string and can be blocked by the test.
 */
class Appender implements EchoService {

	private final StringBuilder text = new StringBuilder();

	private volatile CompletableFuture<Boolean> gate = CompletableFuture.completedFuture(true);

	private volatile boolean held;

	/** The thread that applied the last command. */
	volatile @Nullable Thread executor;

	static byte[] bytes(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

	static String text(byte[] bytes) {
		return new String(bytes, StandardCharsets.UTF_8);
	}

	void hold() {
		this.gate = new CompletableFuture<>();
	}

	void release() {
		this.gate.complete(true);
	}

	boolean isHeld() {
		return this.held;
	}

	@Override
	public byte[] apply(Viewstamp viewstamp, long timestampNanos, byte[] command) {
		this.held = true;
		this.executor = Thread.currentThread();
		this.gate.join();
		String added = text(command);
		if (added.equals("error")) {
			throw new AssertionError("broken");
		}
		return bytes(this.text.append(added).toString());
	}

	@Override
	public HandlerResult answer(byte[] query, long sinceOpNumber) {
		return HandlerResult.of(bytes(this.text.toString()));
	}

}
