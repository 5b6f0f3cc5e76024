package dev.viewstamped.internal.runtime;

import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

import dev.viewstamped.internal.protocol.client.ClientNetwork;
import dev.viewstamped.internal.protocol.client.ClientOptions;
import dev.viewstamped.internal.protocol.client.ClientSession;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.replica.port.Time;
import org.jspecify.annotations.Nullable;

/**
 * The client sessions of an event loop, which share its connections. The second session
 * has a window of its own, so its calls never wait behind those of the first. It exists
 * only once it has been used.
 */
final class ClientSessions {

	private final Supplier<ClientSession> factory;

	private final ClientSession first;

	private @Nullable ClientSession second;

	private boolean closed;

	ClientSessions(ClientOptions options, ClientNetwork network, Time time, RandomGenerator random) {
		this.factory = () -> new ClientSession(options, network, time, random, new SplittableRandom(random.nextLong()));
		this.first = this.factory.get();
	}

	void dispatch(LoopEvent.Call call) {
		if (!call.usesSecondSession() || this.closed) {
			call.dispatch(this.first);
			return;
		}
		if (this.second == null) {
			this.second = this.factory.get();
		}
		call.dispatch(this.second);
	}

	/**
	 * Pass a message to the sessions, each of which ignores those for other clients.
	 */
	void onMessage(int target, ClientMessage message) {
		this.first.onMessage(target, message);
		if (this.second != null) {
			this.second.onMessage(target, message);
		}
	}

	void tick() {
		this.first.tick();
		if (this.second != null) {
			this.second.tick();
		}
	}

	long idleNanos() {
		return Math.min(this.first.idleNanos(), (this.second != null) ? this.second.idleNanos() : Long.MAX_VALUE);
	}

	/**
	 * Return the member ID of the primary, or -1 if it is unknown.
	 */
	int primary() {
		return this.first.primary();
	}

	void close() {
		this.closed = true;
		this.first.close();
		if (this.second != null) {
			this.second.close();
		}
	}

}
