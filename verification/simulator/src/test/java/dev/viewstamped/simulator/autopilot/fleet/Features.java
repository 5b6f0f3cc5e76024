package dev.viewstamped.simulator.autopilot.fleet;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.lock.LeaseWatch;
import dev.viewstamped.internal.feature.lock.LockTable;
import dev.viewstamped.internal.feature.lock.LockUser;
import dev.viewstamped.internal.feature.session.SessionCommands.DeleteSession;
import dev.viewstamped.internal.feature.session.SessionCommands.FindSession;
import dev.viewstamped.internal.feature.session.SessionCommands.SaveSession;
import dev.viewstamped.internal.feature.session.SessionStore;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.node.NodeState;
import dev.viewstamped.internal.protocol.client.ClientSession;
import dev.viewstamped.internal.protocol.client.Completion;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.state.WriteSet;
import dev.viewstamped.simulator.process.HostedService;
import dev.viewstamped.simulator.process.ProcessClient;
import dev.viewstamped.simulator.process.SimulatedExecutor;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.autopilot.fleet.FleetOptions.SECOND;

/**
 * The production locks and HTTP sessions of one {@link Instance}, and their users. The
 * {@link ContinuityChecker} gets what those users observe.
 */
public final class Features implements HostedService, VrClient {

	private static final long TICK_NANOS = SECOND / 4;

	private static final int TICKS_PER_LOGIN = 8;

	private static final Duration LEASE = Duration.ofSeconds(1);

	/** All instances share a mapper, because a new one has to build every codec again. */
	private static final PayloadMapper MAPPER = new PayloadMapper();

	private final Fleet fleet;

	private final Instance instance;

	private final ServiceReplica service;

	private final VrOperations operations;

	private final LockUser lockUser;

	private @Nullable LockTable locks;

	/** The group that has sent the latest reply. */
	private UUID groupId = Header.NO_GROUP;

	Features(Fleet fleet, Instance instance) {
		this.fleet = fleet;
		this.instance = instance;
		this.service = ServiceReplica.of(MAPPER, (state) -> {
			LockTable table = new LockTable(state, LEASE);
			this.locks = table;
			return List.of(table, new SessionStore(state, FleetOptions.MAX_COMMAND_BYTES));
		});
		this.operations = this.service.template(this, Duration.ofSeconds(5));
		Time clock = instance.process().clock();
		new LeaseWatch(this.operations, () -> instance.report().role() == Role.PRIMARY, clock, () -> 1,
				new SimulatedExecutor(instance::isUp, () -> false, fleet.events()))
			.listen(service().changes(), Objects.requireNonNull(this.locks));
		this.lockUser = new LockUser(this.operations, clock, fleet.random().split(), this::onGranted);
		fleet.events().after(TICK_NANOS, this::tick);
	}

	private void tick() {
		if (!this.instance.isUp()) {
			return;
		}
		this.lockUser.tick(true);
		if (this.fleet.random().nextInt(TICKS_PER_LOGIN) == 0 && this.instance.isReady()) {
			ContinuityChecker.Acknowledged session = this.fleet.continuity().sessionToEnd();
			if (session != null) {
				logOut(session);
			}
			else {
				logIn();
			}
		}
		this.fleet.events().after(TICK_NANOS, this::tick);
	}

	private void logIn() {
		UUID key = this.fleet.randomId();
		this.operations.submit(new SaveSession(key, Instant.EPOCH, key.toString(), 0, 0L, "user", Map.of(), null, null))
			.thenRun(() -> report((checker, group) -> checker.onLogin(group, key.toString())));
	}

	private void logOut(ContinuityChecker.Acknowledged session) {
		this.operations.submit(new DeleteSession(session.subject(), null))
			.thenRun(() -> report((checker, group) -> checker.onLogout(group, session)));
	}

	private void onGranted(String lock, long token) {
		report((checker, group) -> checker.onGrant(group, lock, token,
				() -> this.instance.isUp() && this.lockUser.holds(token)));
	}

	/**
	 * Pass an observation on in an event of its own, because a future would swallow a
	 * failed check.
	 */
	private void report(BiConsumer<ContinuityChecker, GroupChecker> observation) {
		GroupChecker group = this.fleet.group(this.groupId);
		this.fleet.events().after(0, () -> observation.accept(this.fleet.continuity(), group));
	}

	/**
	 * Return whether the applied state has a session.
	 */
	boolean hasSession(String id) {
		FindSession query = new FindSession(id);
		return this.service.decode(query, this.service.read(this.service.payload(query))) != null;
	}

	@Override
	public ServiceStateMachine service() {
		return this.service.service();
	}

	@Override
	public void applied(Viewstamp viewstamp, long timestampNanos, WriteSet call) {
	}

	@Override
	public CompletableFuture<Reply> submit(byte[] command, Duration timeout) {
		return call((client, outcome) -> client.submit(command, timeout.toNanos(), outcome), Reply::groupId);
	}

	@Override
	public CompletableFuture<QueryReply> query(byte[] query, Consistency consistency, long afterOpNumber,
			Duration timeout) {
		return call((client, outcome) -> client.query(query, consistency, afterOpNumber, timeout.toNanos(), outcome),
				QueryReply::groupId);
	}

	private <T> CompletableFuture<T> call(BiConsumer<ClientSession, Completion<T>> send, Function<T, UUID> group) {
		if (!(this.instance.state() instanceof NodeState.Active) || this.instance.memberId() < 0) {
			return CompletableFuture.failedFuture(new ReplicaUnavailableException("The process runs no replica"));
		}
		ProcessClient.Outcome<T> outcome = new ProcessClient.Outcome<>();
		send.accept(this.instance.replica().client(), outcome);
		return outcome.thenApply((reply) -> {
			this.groupId = group.apply(reply);
			return reply;
		});
	}

}
