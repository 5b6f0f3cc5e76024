package dev.viewstamped.simulator.workload;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.StateSize;
import dev.viewstamped.internal.protocol.state.Tree;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.simulator.history.Value;
import org.jspecify.annotations.Nullable;

/**
 * The handler of the simulated service. It executes a command against a snapshot without
 * modifying it. Every command extends a digest of the entire history, so its writes
 * depend on all earlier commands. Every execution also writes a unique token to the state
 * and the reply, which exposes any trace that a discarded execution leaves.
 *
 * @param state the snapshot
 * @param invocation the call
 * @param writes the additional data that each command writes
 * @param token the token of this execution
 * @param used the size of the state
 */
public record SimulatedHandler(Function<String, Tree> state, Invocation invocation, Ballast writes, long token,
		StateSize used) {

	static final String VALUES = "values";

	static final String BALLAST = "ballast";

	static final String HISTORY = "history";

	static final byte[] DIGEST = bytes("digest");

	static final byte[] OP_NUMBER = bytes("op");

	/** The result of a command that timed out. */
	static final String ABORTED = "given up";

	/** The result of a command that was rejected because of the quota. */
	static final String STATE_FULL = "state full";

	private static final String TOKEN = " #";

	/**
	 * Execute a command.
	 * @return the payload of its log entry
	 */
	byte[] execute(String command) {
		byte[] key = bytes(command.split(" ")[1]);
		byte[] written = this.state.apply(VALUES).get(key);
		Value before = (written != null) ? Value.decode(written) : null;
		Value after = Value.after(before, command);
		Consumer<WriteSetWriter> changes = (record) -> {
			if (after != null) {
				record.put(VALUES, key, after.encode(), written);
			}
			Map<String, String> ballast = new TreeMap<>();
			this.writes.write(this.invocation.opNumber(), this.invocation.timestampNanos(), ballast::put);
			ballast.forEach((name, text) -> record.put(BALLAST, bytes(name), bytes(text),
					this.state.apply(BALLAST).get(bytes(name))));
		};
		WriteSetWriter trial = new WriteSetWriter(command, key);
		changes.accept(trial);
		StateQuota quota = new StateQuota(this.invocation.stateQuotaBytes(), StateLayout.UNDIVIDED, this.used);
		return (quota.check(trial.growth(quota.layout()), false) == null)
				? completed(command, Value.result(before, after), changes) : unchanged(command, STATE_FULL);
	}

	/**
	 * Abort a command that timed out, without changing any value.
	 * @return the payload of its log entry
	 */
	byte[] abort(String command) {
		return unchanged(command, ABORTED);
	}

	private byte[] unchanged(String command, String result) {
		return completed(command, result, (record) -> {
		});
	}

	/**
	 * Return whether a result indicates that the command changed no value.
	 */
	public static boolean isUnchanged(String result) {
		return result.equals(ABORTED) || result.equals(STATE_FULL);
	}

	private byte[] completed(String command, String result, Consumer<WriteSetWriter> changes) {
		String reply = result + TOKEN + this.token;
		WriteSetWriter record = new WriteSetWriter(command, bytes(reply));
		changes.accept(record);
		StateDigest digest = new StateDigest();
		byte[] known = this.state.apply(HISTORY).get(DIGEST);
		if (known != null) {
			digest.setHistory(number(known));
		}
		digest.executed(this.invocation.opNumber(), this.invocation.timestampNanos(), command, reply);
		record.put(HISTORY, DIGEST, bytes(digest.history()), known);
		record.put(HISTORY, OP_NUMBER, bytes(this.invocation.opNumber()), null);
		return record.toByteArray();
	}

	/**
	 * Extract the result from a reply, for comparison with the model.
	 */
	public static String withoutToken(String reply) {
		int token = reply.indexOf(TOKEN);
		return (token >= 0) ? reply.substring(0, token) : reply;
	}

	static byte[] bytes(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

	static String text(byte[] bytes) {
		return new String(bytes, StandardCharsets.UTF_8);
	}

	static long number(byte @Nullable [] bytes) {
		return (bytes != null) ? ByteBuffer.wrap(bytes).getLong() : 0;
	}

	private static byte[] bytes(long number) {
		return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
	}

}
