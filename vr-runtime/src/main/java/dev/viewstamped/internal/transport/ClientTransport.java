package dev.viewstamped.internal.transport;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

import dev.viewstamped.internal.protocol.client.ClientNetwork;
import dev.viewstamped.internal.protocol.handshake.ConnectionRole;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.thread.GroupThreads;
import dev.viewstamped.internal.wire.ClientMessageCodec;
import dev.viewstamped.internal.wire.MessageCodec;
import org.jspecify.annotations.Nullable;

/**
 * Network transport of a client or a joining replica. Maintains a WebSocket connection to
 * each member address that was configured or learned from the group. The handshake
 * reveals which member is at each address.
 * <p>
 * {@link #send}, {@link #updateTargets} and {@link #flush} must be called on the client's
 * loop. The other methods may be called from any thread.
 */
public final class ClientTransport implements ClientNetwork, AutoCloseable {

	private final TransportContext context;

	private final ConnectionRole role;

	private final ClientTransportListener listener;

	private final MessageCodec<ClientMessage> codec = new MessageCodec<>(ClientMessageCodec.types());

	/**
	 * The number of configured addresses. They come first in the list of targets and,
	 * unlike the addresses learned from the group, are never dropped.
	 */
	private final int seeds;

	private final List<ClientTarget> targets = new CopyOnWriteArrayList<>();

	/** The addresses learned from the group, by target index. */
	private final Map<Integer, String> discovered = new TreeMap<>();

	private boolean started;

	/**
	 * Create a transport that has not been started.
	 * @param settings the settings of this process, whose member ID is
	 * {@link TransportSettings#NO_MEMBER} and whose member count is the number of
	 * addresses
	 * @param addresses the addresses of any subset of the members, in any order
	 * @param listener receives incoming messages
	 * @param selector the selector of the event loop that serves the sockets
	 * @param random the source of jitter and challenges, which must be thread-safe and,
	 * if a secret is set, unpredictable
	 */
	public ClientTransport(TransportSettings settings, MemberAddresses addresses, ClientTransportListener listener,
			SocketSelector selector, RandomGenerator random, LongSupplier nanoTime, GroupThreads threads) {
		this(ConnectionRole.CLIENT, settings, addresses, listener, selector, random, nanoTime, threads);
	}

	private ClientTransport(ConnectionRole role, TransportSettings settings, MemberAddresses addresses,
			ClientTransportListener listener, SocketSelector selector, RandomGenerator random, LongSupplier nanoTime,
			GroupThreads threads) {
		if (settings.memberId() != TransportSettings.NO_MEMBER) {
			throw new IllegalArgumentException(
					"A client must not have a member ID, but was given " + settings.memberId());
		}

		this.context = new TransportContext(settings, addresses, random, nanoTime, selector, threads);
		this.role = role;
		this.listener = listener;
		this.seeds = settings.memberCount();
		for (int i = 0; i < this.seeds; i++) {
			this.targets.add(target(i));
		}
	}

	/**
	 * Create the transport for a process that asks to join the group. It authenticates
	 * with the members' secret.
	 * @return a transport that has not been started
	 */
	public static ClientTransport ofJoiningReplica(TransportSettings settings, MemberAddresses addresses,
			ClientTransportListener listener, SocketSelector selector, RandomGenerator random, LongSupplier nanoTime,
			GroupThreads threads) {
		return new ClientTransport(ConnectionRole.JOINING, settings, addresses, listener, selector, random, nanoTime,
				threads);
	}

	private ClientTarget target(int target) {
		return new ClientTarget(target, this.role, this.context, this.codec, this.listener);
	}

	/**
	 * Refuse connections with replicas that use a different DNS name for discovery.
	 * @param name the fully qualified name under which a joining replica discovers the
	 * others
	 */
	public void setInstallation(String name) {
		this.context.addressBook().setInstallation(name);
	}

	public synchronized void start() {
		this.started = true;
		this.targets.forEach(ClientTarget::start);
	}

	@Override
	public int targets() {
		return this.targets.size();
	}

	@Override
	public boolean isConnected(int target) {
		// A remote process that has no member ID yet cannot answer requests, so it does
		// not count as connected
		return this.targets.get(target).sender() != null && memberId(target) != TransportSettings.NO_MEMBER;
	}

	@Override
	public int memberId(int target) {
		return this.targets.get(target).memberId();
	}

	@Override
	public boolean send(int target, ClientMessage message) {
		ConnectionSender<ClientMessage> sender = this.targets.get(target).sender();
		if (sender == null) {
			this.context.meter().dropped(1);
			return false;
		}
		return sender.offer(message);
	}

	@Override
	public synchronized void updateTargets(List<Member> members) {
		Set<String> missing = new LinkedHashSet<>();
		members.forEach((member) -> missing.add(member.address()));
		for (int seed = 0; seed < this.seeds; seed++) {
			missing.remove(this.context.addressBook().describeAddress(seed));
		}
		this.discovered.entrySet()
			.removeIf((entry) -> !missing.remove(entry.getValue()) && closeTarget(entry.getKey()));
		List<Integer> slots = new ArrayList<>();
		for (String address : missing) {
			int slot = vacantSlot();
			this.discovered.put(slot, address);
			slots.add(slot);
		}
		List<Member> all = new ArrayList<>();
		IntStream.range(0, this.seeds).forEach((seed) -> all.add(new Member(seed, "")));
		this.discovered.forEach((slot, address) -> all.add(new Member(slot, address)));
		this.context.addressBook().others(all, Set.of());
		slots.forEach(this::openTarget);
	}

	private boolean closeTarget(int slot) {
		this.targets.get(slot).close();
		return true;
	}

	private int vacantSlot() {
		int slot = this.seeds;
		while (this.discovered.containsKey(slot)) {
			slot++;
		}
		return slot;
	}

	/**
	 * Create the connection for the address at an index of the target list. The list
	 * never shrinks, because in-flight messages refer to their target by index.
	 */
	private void openTarget(int slot) {
		ClientTarget target = target(slot);
		if (slot < this.targets.size()) {
			this.targets.set(slot, target);
		}
		else {
			this.targets.add(target);
		}
		if (this.started && !this.context.isClosed()) {
			target.start();
		}
	}

	/**
	 * Send all queued messages. Called at the end of a batch.
	 */
	public void flush() {
		this.context.flush();
	}

	/**
	 * Drop all connections and their queued messages, and reconnect, resolving the host
	 * names again. Does not block.
	 */
	public void reset() {
		this.context.disconnectAll("reset");
		this.targets.forEach((target) -> target.reconnect("reset"));
	}

	/**
	 * Report on the connections to the members: first the configured addresses in order,
	 * then the discovered ones.
	 * @return one report per connection, naming the member last seen at its address
	 */
	public List<ConnectionReport> connections() {
		return this.targets.stream().filter((target) -> !target.isClosed()).map(ClientTarget::report).toList();
	}

	public TransportCounters counters() {
		return this.context.meter().counters();
	}

	/**
	 * Return any problem with this client's configuration that the members' handshakes
	 * revealed.
	 * @return the condition, or {@code null} if there is none
	 */
	public @Nullable Condition condition() {
		return this.context.refusals().current();
	}

	/**
	 * Close all connections within a bounded time.
	 */
	@Override
	public void close() {
		synchronized (this) {
			this.targets.forEach(ClientTarget::close);
		}
		this.context.close();
	}

}
