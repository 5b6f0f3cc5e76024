package dev.viewstamped.internal.protocol.client;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.LocateGroup;
import dev.viewstamped.internal.protocol.message.LocatePrimary;
import dev.viewstamped.internal.protocol.message.QueryRequest;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Operation;

/**
 * A network that records sent messages. The test controls which targets are connected and
 * which accept messages.
 */
class ScriptedNetwork implements ClientNetwork {

	private final int seeds;

	private boolean[] connected;

	private boolean[] accepting;

	private int[] members;

	private final Deque<Sent> requests = new ArrayDeque<>();

	private final List<Integer> located = new ArrayList<>();

	private final List<Integer> groupLocated = new ArrayList<>();

	private final List<List<Integer>> followed = new ArrayList<>();

	private final List<Request> commands = new ArrayList<>();

	private BiConsumer<Integer, ClientMessage> responder = (target, message) -> {
	};

	ScriptedNetwork(int targets) {
		this.seeds = targets;
		this.connected = new boolean[targets];
		this.accepting = new boolean[targets];
		Arrays.fill(this.connected, true);
		Arrays.fill(this.accepting, true);
		this.members = new int[targets];
		Arrays.setAll(this.members, (target) -> (targets > 1) ? target : -1);
	}

	@Override
	public int targets() {
		return this.connected.length;
	}

	@Override
	public boolean isConnected(int target) {
		return this.connected[target];
	}

	@Override
	public int memberId(int target) {
		return this.members[target];
	}

	@Override
	public boolean send(int target, ClientMessage message) {
		if (!this.connected[target] || !this.accepting[target]) {
			return false;
		}
		if (message instanceof LocatePrimary) {
			this.located.add(target);
		}
		else if (message instanceof LocateGroup) {
			this.groupLocated.add(target);
		}
		else {
			this.requests.addLast(new Sent(target, message));
		}
		if (message instanceof Request request && request.operation() == Operation.COMMAND) {
			this.commands.add(request);
		}
		this.responder.accept(target, message);
		return true;
	}

	/**
	 * Add a connected target for each member that has none, and disconnect the targets of
	 * removed members.
	 */
	@Override
	public void updateTargets(List<Member> wanted) {
		List<Integer> ids = wanted.stream().map(Member::memberId).toList();
		this.followed.add(ids);
		for (int target = this.seeds; target < this.members.length; target++) {
			this.connected[target] = ids.contains(this.members[target]);
		}
		for (int id : ids) {
			if (Arrays.stream(this.members).noneMatch((known) -> known == id)) {
				int target = this.members.length;
				this.members = Arrays.copyOf(this.members, target + 1);
				this.connected = Arrays.copyOf(this.connected, target + 1);
				this.accepting = Arrays.copyOf(this.accepting, target + 1);
				this.members[target] = id;
				this.connected[target] = true;
				this.accepting[target] = true;
			}
		}
	}

	void connect(int target, boolean connected) {
		this.connected[target] = connected;
	}

	/**
	 * Assign members to targets.
	 * @param memberIds the member IDs in target order
	 */
	void members(int... memberIds) {
		System.arraycopy(memberIds, 0, this.members, 0, memberIds.length);
	}

	void accept(int target, boolean accepting) {
		this.accepting[target] = accepting;
	}

	void respond(BiConsumer<Integer, ClientMessage> responder) {
		this.responder = responder;
	}

	/**
	 * Remove and return the next sent message, ignoring primary and group lookups.
	 */
	Sent next() {
		return this.requests.removeFirst();
	}

	boolean isQuiet() {
		return this.requests.isEmpty();
	}

	void clearSent() {
		this.requests.clear();
	}

	List<Integer> located() {
		return this.located;
	}

	/**
	 * Return the targets that were asked for the group's location.
	 * @return the live list of targets, which the caller may clear
	 */
	List<Integer> groupLocated() {
		return this.groupLocated;
	}

	/**
	 * Return the members that were passed to each call of {@code updateTargets}.
	 * @return the member IDs of each call
	 */
	List<List<Integer>> followed() {
		return this.followed;
	}

	List<Request> allCommands() {
		return this.commands;
	}

	record Sent(int target, ClientMessage message) {

		Request request() {
			return (Request) this.message;
		}

		QueryRequest query() {
			return (QueryRequest) this.message;
		}

	}

}
