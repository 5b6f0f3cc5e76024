package dev.viewstamped.internal.protocol.client;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import org.jspecify.annotations.Nullable;

/**
 * The client sessions of one client, which share its connections. A session has a sliding
 * window of commands in flight, so one slow command eventually blocks all later ones.
 * When that is about to happen, the session is reserved for the slow command's type, and
 * other commands continue in another session.
 */
public final class ClientSessions {

	private static final int MAX_DEDICATED = 32;

	private final Supplier<ClientSession> factory;

	private final Function<byte[], String> commandNames;

	private final List<ClientSession> all = new ArrayList<>();

	private final ClientSession first;

	/** Sessions reserved for one kind of command, by kind, until they become idle. */
	private final Map<String, ClientSession> dedicated = new LinkedHashMap<>();

	private final Deque<ClientSession> spare = new ArrayDeque<>();

	private ClientSession shared;

	private @Nullable ClientSession second;

	private boolean closed;

	/**
	 * Create a client with one session.
	 * @param factory creates a session
	 * @param commandNames returns the name of a command
	 */
	public ClientSessions(Supplier<ClientSession> factory, Function<byte[], String> commandNames) {
		this.factory = factory;
		this.commandNames = commandNames;
		this.first = factory.get();
		this.all.add(this.first);
		this.shared = this.first;
	}

	/**
	 * Return the session for queries and operator requests.
	 */
	public ClientSession first() {
		return this.first;
	}

	/**
	 * Return a separate session for calls that must not wait behind ordinary commands.
	 */
	public ClientSession second() {
		if (this.second == null) {
			this.second = create();
		}
		return this.second;
	}

	/**
	 * Return the session to which to submit a command.
	 */
	public ClientSession forCommand(byte[] command) {
		byte[] crowding = this.shared.crowdingCommand();
		if (crowding == null && this.dedicated.isEmpty()) {
			return this.shared;
		}
		String name = this.commandNames.apply(command);
		ClientSession own = this.dedicated.get(name);
		if (own != null) {
			return own;
		}
		if (crowding != null && this.dedicated.size() < MAX_DEDICATED) {
			String crowdingName = this.commandNames.apply(crowding);
			if (!crowdingName.equals(name) && this.dedicated.putIfAbsent(crowdingName, this.shared) == null) {
				this.shared = this.spare.isEmpty() ? create() : this.spare.pop();
			}
		}
		return this.shared;
	}

	private ClientSession create() {
		ClientSession session = this.factory.get();
		this.all.add(session);
		if (this.closed) {
			session.close();
		}
		return session;
	}

	/**
	 * Pass a message to the sessions, each of which ignores those for other clients.
	 */
	public void onMessage(int target, ClientMessage message) {
		// A completion may submit a command, and so add a session
		for (int i = 0; i < this.all.size(); i++) {
			this.all.get(i).onMessage(target, message);
		}
	}

	public void tick() {
		for (int i = 0; i < this.all.size(); i++) {
			this.all.get(i).tick();
		}
		this.dedicated.values().removeIf((session) -> !session.hasCommands() && this.spare.add(session));
	}

	public long idleNanos() {
		long nanos = Long.MAX_VALUE;
		for (ClientSession session : this.all) {
			nanos = Math.min(nanos, session.idleNanos());
		}
		return nanos;
	}

	public void close() {
		this.closed = true;
		List.copyOf(this.all).forEach(ClientSession::close);
	}

}
