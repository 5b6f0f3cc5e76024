package dev.viewstamped.internal.protocol.replica;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.state.CallClassifier;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.protocol.state.StateMachine;
import dev.viewstamped.internal.protocol.state.StateMap;
import dev.viewstamped.internal.protocol.state.StateMaps;
import dev.viewstamped.internal.protocol.state.StateQuota;

/**
 * A service with a single map of strings and commands of the form {@code key=value}.
 * Commands with the key {@value #NEW} were introduced in release {@value #NEW_RELEASE}.
 */
public class TextService implements StateMachine, CallClassifier {

	static final String NEW = "new";

	static final String NEW_RELEASE = "1.10";

	private final String release;

	private final StateMaps maps = new StateMaps();

	private final StateMap values = this.maps.map("values");

	private int restored;

	private boolean usable = true;

	TextService() {
		this("");
	}

	TextService(String release) {
		this.release = release;
	}

	/**
	 * Return how many times the state was restored from a checkpoint.
	 */
	public int restored() {
		return this.restored;
	}

	Map<String, String> contents() {
		Map<String, String> contents = new TreeMap<>();
		Cursor cursor = this.values.entries().cursor(null, null);
		while (cursor.next()) {
			contents.put(text(cursor.key()), text(cursor.value()));
		}
		return contents;
	}

	private static String text(byte[] bytes) {
		return new String(bytes, StandardCharsets.UTF_8);
	}

	@Override
	public CallClassifier calls() {
		return this;
	}

	@Override
	public boolean hasCommandHandler(byte[] command) {
		return this.release.equals(NEW_RELEASE) || !text(command).startsWith(NEW);
	}

	void makeUnusable() {
		this.usable = false;
	}

	@Override
	public boolean canUseState() {
		return this.usable;
	}

	@Override
	public boolean hasQueryHandler(byte[] query) {
		return hasCommandHandler(query);
	}

	@Override
	public byte[] apply(Viewstamp viewstamp, long timestampNanos, byte[] payload) {
		String[] parts = text(payload).split("=", 2);
		this.values.put(parts[0].getBytes(StandardCharsets.UTF_8), parts[1].getBytes(StandardCharsets.UTF_8));
		return new byte[0];
	}

	@Override
	public HandlerResult answer(byte[] query, long sinceOpNumber) {
		return HandlerResult.of(query);
	}

	@Override
	public Snapshot snapshot() {
		return this.maps.snapshot();
	}

	@Override
	public void restore(long opNumber, Snapshot snapshot) {
		this.restored++;
		this.maps.restore(snapshot);
	}

	@Override
	public StateQuota quota(long quotaBytes) {
		return new StateQuota(quotaBytes, StateLayout.UNDIVIDED, this.maps.size());
	}

}
