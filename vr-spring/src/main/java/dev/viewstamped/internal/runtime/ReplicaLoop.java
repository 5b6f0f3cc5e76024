package dev.viewstamped.internal.runtime;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.protocol.client.ClientOptions;
import dev.viewstamped.internal.protocol.client.Joiner;
import dev.viewstamped.internal.protocol.discovery.Decision;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.replica.port.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.protocol.replica.port.Successor;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateMachine;
import dev.viewstamped.internal.status.ReplicaReports;
import dev.viewstamped.internal.thread.GroupThreads;
import dev.viewstamped.internal.transport.ClientTransport;
import dev.viewstamped.internal.transport.ReplicaTransport;
import org.jspecify.annotations.Nullable;

/**
 * Event handler that passes events to the replica's current incarnation, which is either
 * in the group or joining it, and starts the next incarnation when the current one ends.
 * The first incarnation resumes from any state that an earlier process left behind. Later
 * ones obtain all state from the other members.
 */
final class ReplicaLoop implements EventLoop.Handler {

	private final Context context;

	private final ClientOptions clientOptions;

	private final StateMachine stateMachine;

	private final CompletionThreads completions;

	private final Supplier<String> address;

	private final @Nullable Function<List<String>, ClientTransport> joinTransport;

	private final @Nullable Discovery discovery;

	private ReplicaOptions options;

	private int memberId;

	private boolean used;

	private boolean stopping;

	private EventLoop.@Nullable Handler current;

	private @Nullable Supplier<EventLoop.Handler> next = this::firstIncarnation;

	/**
	 * Create a handler for a loop that has not been started.
	 * @param context the resources that the incarnations share
	 * @param memberId the configured member ID, or {@link MemberLookup#NONE} if this
	 * process must locate its group first
	 * @param options the replica options
	 * @param clientOptions the options of the client in the same process
	 * @param stateMachine the service
	 * @param threads completes the calls of this application
	 * @param address supplies the address at which peers connect to this process
	 * @param joinTransport creates the transport used to locate the group from any
	 * discovered addresses, or {@code null} if this process never asks to join on its own
	 * @param discovery finds the group, or {@code null} if its addresses are configured
	 */
	ReplicaLoop(Context context, int memberId, ReplicaOptions options, ClientOptions clientOptions,
			StateMachine stateMachine, CompletionThreads completions, Supplier<String> address,
			@Nullable Function<List<String>, ClientTransport> joinTransport, @Nullable Discovery discovery) {
		this.discovery = discovery;
		this.context = context;
		this.memberId = memberId;
		this.options = options;
		this.clientOptions = clientOptions;
		this.stateMachine = stateMachine;

		this.completions = completions;
		this.address = address;
		this.joinTransport = joinTransport;
	}

	@Override
	public void start() {
		boolean hadState = this.discovery != null && this.context.storage().hasHeldState();
		startNext();
		if (this.discovery != null) {
			this.discovery.start(hadState);
		}
	}

	private EventLoop.Handler current() {
		return Objects.requireNonNull(this.current, "The event loop has not started");
	}

	/**
	 * Start the next incarnation if the current one has ended. This must happen before
	 * the next event is dequeued, so that events for the old incarnation can be dropped
	 * from the mailbox.
	 * @return whether a new incarnation was started
	 */
	private boolean startNext() {
		boolean started = false;
		while (this.next != null) {
			Supplier<EventLoop.Handler> create = this.next;
			this.next = null;
			this.current = create.get();
			this.current.start();
			if (this.stopping) {
				this.current.handle(new LoopEvent.Stopping());
			}
			started = true;
		}
		return started;
	}

	@Override
	public void handle(LoopEvent event) {
		this.stopping |= event instanceof LoopEvent.Stopping;
		if (event instanceof LoopEvent.Discovered discovered) {
			// Publishes any change of status, so that the decision is about the present
			tick();
			follow(Objects.requireNonNull(this.discovery).decide(discovered, this.context.time().monotonicNanos()));
		}
		else {
			current().handle(event);
		}
		startNext();
	}

	private void follow(@Nullable Decision decision) {
		if (decision instanceof Decision.Yield it) {
			((RunningReplica) current()).yieldTo(it.condition());
		}
		else if (decision instanceof Decision.Wait it) {
			leaveFor("it finds no group", () -> waiting(it.condition()));
		}
		else if (decision instanceof Decision.Join it) {
			leaveFor("the group at " + it.seeds() + " does not list it", () -> joining(newProcessId(), it.seeds()));
		}
		else if (decision instanceof Decision.Form it) {
			leaveFor("the founders have changed", () -> founder(it));
		}
	}

	private void leaveFor(String reason, Supplier<EventLoop.Handler> create) {
		Supplier<EventLoop.Handler> withoutIdentity = () -> {
			dropIdentity();
			return create.get();
		};
		if (current() instanceof RunningReplica running) {
			running.endIncarnation(reason, () -> replaceWith(withoutIdentity));
		}
		else {
			current().onStop(this.context.mailbox(), null);
			this.next = create;
		}
	}

	private EventLoop.Handler waiting(Condition.Discovering condition) {
		dropIdentity();
		return new WaitingInstance(this.context.publisher(),
				ReplicaReports.notJoined(this.address.get(), condition, this.options));
	}

	private EventLoop.Handler founder(Decision.Form form) {
		this.context.storage().openEmpty(form.memberId());
		return among(form.founders(), form.memberId(), newProcessId(), true);
	}

	private EventLoop.Handler among(Configuration members, int id, UUID processId, boolean founder) {
		assumeMemberId(id, processId);
		this.context.transport()
			.setPeers(members.members().stream().filter((member) -> member.memberId() != id).toList());
		return replica(this.options.among(members, id, processId, founder));
	}

	@Override
	public void tick() {
		current().tick();
		startNext();
		this.completions.tick();
	}

	@Override
	public long idleNanos() {
		return this.completions.isIdle() ? current().idleNanos() : 0;
	}

	@Override
	public boolean flush() {
		boolean more = current().flush();
		this.completions.flush();
		return startNext() || more;
	}

	@Override
	public void onGap(Mailbox mailbox, long nanos) {
		current().onGap(mailbox, nanos);
		startNext();
	}

	@Override
	public void onStop(Mailbox mailbox, @Nullable Throwable failure) {
		try {
			if (failure != null) {
				this.context.publisher().publishStopped(ReplicaReports.failure(failure));
			}
		}
		finally {
			// Close even if onFatalError has thrown, possibly for the second time
			close(mailbox, failure);
		}
	}

	private void close(Mailbox mailbox, @Nullable Throwable failure) {
		try {
			if (this.current != null) {
				this.current.onStop(mailbox, failure);
			}
		}
		finally {
			mailbox.drain((event) -> event.reject("This instance has stopped"));
			if (this.discovery != null) {
				this.discovery.close();
			}
			this.completions.close();
			this.context.transport().close();
		}
	}

	private EventLoop.Handler firstIncarnation() {
		if (this.memberId != MemberLookup.NONE) {
			return replica(this.options);
		}
		NodeStorage storage = this.context.storage();
		int stored = storage.storedMember();
		if (stored != MemberLookup.NONE) {
			StoredState state = storage.readAhead();
			if (state != null && canResume(state.persistentState(), stored)) {
				return among(state.persistentState().configuration(), stored, this.options.processId(), false);
			}
			storage.closeCurrent();
		}
		return locating(this.options.processId());
	}

	private boolean canResume(PersistentState state, int stored) {
		Member member = state.configuration().member(stored);
		return member != null && (this.discovery == null || this.discovery.resumeAs(state.groupId(), member));
	}

	private EventLoop.Handler locating(UUID processId) {
		if (this.discovery == null) {
			return joining(processId, List.of());
		}
		this.discovery.onLeft();
		return waiting(Condition.Discovering.STARTED);
	}

	/**
	 * Return whether this process requests to join the group when it is not part of it.
	 */
	boolean mayJoin() {
		return this.joinTransport != null;
	}

	/**
	 * Replace the current incarnation with one that requests to join the group.
	 */
	void rejoin() {
		replaceWith(() -> locating(newProcessId()));
	}

	/**
	 * Replace the current incarnation with one at the group's new location.
	 * @param location the group's current location
	 * @param newMemberId the replica's ID there, as a member or standby
	 */
	void moveTo(GroupLocation location, int newMemberId) {
		replaceWith(() -> inGroup(location, newMemberId, newProcessId()));
	}

	/**
	 * Replace the current incarnation with a standby of the same ID in its group's
	 * successor.
	 */
	void returnTo(GroupLocation successor) {
		moveTo(successor, this.memberId);
	}

	/**
	 * Replace the current incarnation with the founder of its group's successor. The
	 * storage stays as it is, because it has the only durable copy until the founder has
	 * written its own.
	 */
	void found(Successor successor) {
		this.next = () -> {
			this.context.publisher().newIncarnation();
			RunningReplica founder = replica(this.options.inGroup(successor.location(), this.memberId, newProcessId()));
			founder.found(successor);
			return founder;
		};
	}

	/**
	 * Replace the current incarnation with one that has the same member ID and no state.
	 * To the other members, it looks like a restarted process. It never takes part in a
	 * bootstrap, since the group already exists.
	 */
	void startOver() {
		if (this.discovery != null) {
			// Its group may have yielded to another
			rejoin();
			return;
		}
		replaceWith(() -> {
			this.context.storage().open(this.memberId);
			this.context.publisher().newIncarnation();
			return replica(this.options.forNextIncarnation(newProcessId()));
		});
	}

	private void replaceWith(Supplier<EventLoop.Handler> create) {
		this.next = () -> {
			if (this.options.autopilot() != null) {
				this.context.storage().setAside();
			}
			// Durably discard the old incarnation's state, and the messages sent to it
			this.context.storage().discard();
			this.context.transport().reset();
			this.context.mailbox().dropOutdated();
			return create.get();
		};
	}

	private EventLoop.Handler joining(UUID processId, List<String> discovered) {
		ClientTransport transport = Objects
			.requireNonNull(this.joinTransport, "This instance is not configured to join a group")
			.apply(discovered);

		String own = this.address.get();
		Joiner joiner = new Joiner(transport, this.context.time(), this.context.random(), own, processId);
		return new JoiningMember(this.context.publisher(), transport, joiner, own, this.options,
				(joined) -> this.next = () -> inGroup(joined.location(), joined.memberId(), processId),
				this.context.threads());
	}

	private EventLoop.Handler inGroup(GroupLocation location, int newMemberId, UUID processId) {
		if (this.options.autopilot() != null && this.context.storage().storedMember() != newMemberId) {
			this.context.storage().setAside();
		}
		this.context.storage().openIn(location, newMemberId);
		assumeMemberId(newMemberId, processId);
		this.context.transport().setPeers(MemberLookup.others(location.membership(), newMemberId));
		this.context.publisher().newIncarnation();
		return replica(this.options.inGroup(location, newMemberId, processId));
	}

	/**
	 * Forget the member ID and the peers, because the next group may use the same IDs.
	 */
	private void dropIdentity() {
		assumeMemberId(MemberLookup.NONE, newProcessId());
		this.context.transport().setPeers(List.of());
	}

	private void assumeMemberId(int newMemberId, UUID processId) {
		if (this.memberId != newMemberId) {
			this.memberId = newMemberId;
			this.context.transport().assumeIdentity(newMemberId, this.address.get(), processId);
		}
	}

	private RunningReplica replica(ReplicaOptions newOptions) {
		if (this.used) {
			this.stateMachine.restore(0, Snapshot.EMPTY);
		}
		this.used = true;
		this.options = newOptions;
		return new RunningReplica(this.context, this, newOptions, this.clientOptions, this.stateMachine,
				this.address.get());
	}

	private UUID newProcessId() {
		return new UUID(this.context.random().nextLong(), this.context.random().nextLong());
	}

	/**
	 * The resources that successive incarnations of a replica share.
	 *
	 * @param transport the replica's connections
	 * @param mailbox the loop's queue
	 * @param storage the replica's persistent state
	 * @param publisher publishes the replica's status
	 * @param time the clocks
	 * @param random the source of identities
	 * @param stopRequest stops the loop
	 * @param tickListener called at each tick of a running replica, and returns whether
	 * it needs the next one soon
	 * @param threads creates the threads
	 */
	record Context(ReplicaTransport transport, Mailbox mailbox, NodeStorage storage, NodePublisher publisher, Time time,
			RandomGenerator random, Runnable stopRequest, BooleanSupplier tickListener, GroupThreads threads) {
	}

}
