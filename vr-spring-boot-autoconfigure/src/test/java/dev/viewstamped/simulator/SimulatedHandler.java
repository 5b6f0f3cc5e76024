package dev.viewstamped.simulator;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.StateShares;
import dev.viewstamped.internal.protocol.state.StateSize;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import org.jspecify.annotations.Nullable;

/**
 * The handler of the simulated service: executes a command on a state that it does not
 * change. What it writes depends on all that was there before: each command goes on with
 * a digest of the whole history. Each execution has a token of its own, in the state and
 * in the reply, so that an execution that does not count shows if it leaves a trace.
 *
 * @param state the state
 * @param invocation the call
 * @param writes what each command writes besides
 * @param token the token of this execution
 * @param used the size of the state
 */
record SimulatedHandler(Snapshot state, Invocation invocation, Ballast writes, long token, StateSize used) {

	static final String VALUES = "values";

	static final String BALLAST = "ballast";

	static final String HISTORY = "history";

	static final byte[] DIGEST = bytes("digest");

	static final byte[] OP_NUMBER = bytes("op");

	/** Stands for the result of a command that took too long. */
	static final String GIVEN_UP = "given up";

	/** Stands for the result of a command that the quota refused. */
	static final String STATE_FULL = "state full";

	private static final String TOKEN = " #";

	/**
	 * Execute a command.
	 * @param command the command
	 * @return what its log entry carries
	 */
	byte[] execute(String command) {
		byte[] key = bytes(command.split(" ")[1]);
		byte[] written = this.state.map(VALUES).get(key);
		Value before = (written != null) ? Value.decode(written) : null;
		Value after = Value.after(before, command);
		Consumer<WriteSetWriter> changes = (record) -> {
			if (after != null) {
				record.put(VALUES, key, after.encode(), written);
			}
			Map<String, String> heavy = new TreeMap<>();
			this.writes.write(this.invocation.opNumber(), this.invocation.timestampNanos(), heavy::put);
			heavy.forEach((name, text) -> record.put(BALLAST, bytes(name), bytes(text),
					this.state.map(BALLAST).get(bytes(name))));
		};
		WriteSetWriter trial = new WriteSetWriter(command, key);
		changes.accept(trial);
		StateQuota quota = new StateQuota(this.invocation.stateQuotaBytes(), StateShares.DEFAULT, this.used);
		return (quota.check(trial.growth(), false) == null) ? completed(command, Value.result(before, after), changes)
				: unchanged(command, STATE_FULL);
	}

	/**
	 * Execute nothing in the place of a command that takes too long.
	 * @param command the command
	 * @return what its log entry carries
	 */
	byte[] giveUp(String command) {
		return unchanged(command, GIVEN_UP);
	}

	private byte[] unchanged(String command, String result) {
		return completed(command, result, (record) -> {
		});
	}

	/**
	 * Whether a result says that its command changed no value.
	 */
	static boolean isUnchanged(String result) {
		return result.equals(GIVEN_UP) || result.equals(STATE_FULL);
	}

	private byte[] completed(String command, String result, Consumer<WriteSetWriter> changes) {
		String reply = result + TOKEN + this.token;
		WriteSetWriter record = new WriteSetWriter(command, bytes(reply));
		changes.accept(record);
		StateDigest digest = new StateDigest();
		byte[] known = this.state.map(HISTORY).get(DIGEST);
		if (known != null) {
			digest.setHistory(number(known));
		}
		digest.executed(this.invocation.opNumber(), this.invocation.timestampNanos(), command, reply);
		record.put(HISTORY, DIGEST, bytes(digest.history()), known);
		record.put(HISTORY, OP_NUMBER, bytes(this.invocation.opNumber()), null);
		return record.toByteArray();
	}

	/**
	 * The result in a reply, which the model knows too.
	 * @param reply a reply
	 * @return the reply without the token
	 */
	static String withoutToken(String reply) {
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
