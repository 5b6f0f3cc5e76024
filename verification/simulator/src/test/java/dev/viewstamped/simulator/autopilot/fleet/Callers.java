package dev.viewstamped.simulator.autopilot.fleet;

import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.protocol.client.Completion;
import dev.viewstamped.simulator.history.HistoryChecker;
import dev.viewstamped.simulator.history.Invocation;
import dev.viewstamped.simulator.history.SeenOpNumbers.Source;

import static dev.viewstamped.simulator.autopilot.fleet.FleetOptions.SECOND;

/**
 * The application's calls at all instances, which must form a linearizable history.
 */
public final class Callers {

	private static final long TIMEOUT_NANOS = 5 * SECOND;

	private final Fleet fleet;

	private final HistoryChecker history;

	private long longestNanos;

	private int failures;

	Callers(Fleet fleet) {
		this.fleet = fleet;
		this.history = new HistoryChecker((groupId) -> fleet.group(groupId).safety().canon(groupId), null);
	}

	public void write(Instance at) {
		write(at, "");
	}

	/**
	 * Write a value that starts with a prefix, which can name the kind of the command.
	 */
	public void write(Instance at, String prefix) {
		String text = "put key " + prefix + this.fleet.nextNumber();
		Invocation call = this.history.invoke(0, text, null, 0);
		at.replica().client().submit(text.getBytes(StandardCharsets.UTF_8), TIMEOUT_NANOS, completion(call, (reply) -> {
			this.history.acknowledged(call, reply.groupId(), reply.viewstamp(),
					new String(reply.result(), StandardCharsets.UTF_8));
			this.fleet.continuity().onWrite(this.fleet.group(reply.groupId()), reply.viewstamp().opNumber(), text, at);
		}));
	}

	public void read(Instance at, Consistency consistency) {
		String text = "get key";
		Invocation call = this.history.invoke(0, text, consistency, 0);
		Source source = new Source(at.memberId(), at.replica().number());
		at.replica()
			.client()
			.query(text.getBytes(StandardCharsets.UTF_8), consistency, 0, TIMEOUT_NANOS, completion(call, (reply) -> {
				this.history.queryCompleted(call, source, reply.groupId(), reply.opNumber(),
						new String(reply.result(), StandardCharsets.UTF_8));
			}));
	}

	private <T> Completion<T> completion(Invocation call, Consumer<T> check) {
		long startNanos = this.fleet.nowNanos();
		return new Completion<>() {

			@Override
			public void succeeded(T reply) {
				long nanos = Callers.this.fleet.nowNanos() - startNanos;
				Callers.this.fleet.log().note(() -> call + " took " + nanos / 1_000_000 + " ms");
				Callers.this.longestNanos = Math.max(Callers.this.longestNanos, nanos);
				check.accept(reply);
			}

			@Override
			public void failed(VrException ex) {
				Callers.this.fleet.log().note(() -> call + " failed: " + ex);
				Callers.this.failures++;
				if (ex instanceof CommandOutcomeUnknownException) {
					history().unknown(call);
				}
				else {
					history().didNotHappen(call);
				}
			}

		};
	}

	public HistoryChecker history() {
		return this.history;
	}

	long longestNanos() {
		return this.longestNanos;
	}

	public int failures() {
		return this.failures;
	}

}
