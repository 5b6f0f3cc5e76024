package dev.viewstamped.simulator.process;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.random.RandomGenerator;

import dev.viewstamped.ReplicatedState;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.lock.LeaseWatch;
import dev.viewstamped.internal.feature.lock.LockTable;
import dev.viewstamped.internal.feature.lock.LockUser;
import dev.viewstamped.internal.feature.timer.TimerDispatcher;
import dev.viewstamped.internal.handler.execution.ChangeListener;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.protocol.state.WriteSet;
import dev.viewstamped.simulator.check.AlarmChecker.Observation;
import dev.viewstamped.simulator.check.LockChecker;
import dev.viewstamped.simulator.check.Progress;
import dev.viewstamped.simulator.workload.Alarms;
import dev.viewstamped.simulator.workload.Alarms.Alarm;
import dev.viewstamped.simulator.workload.Alarms.CancelAlarm;
import dev.viewstamped.simulator.workload.Alarms.GoOff;
import dev.viewstamped.simulator.workload.Alarms.SetAlarm;
import org.jspecify.annotations.Nullable;

/**
 * The production components that a process runs on top of its replica: the service with
 * its handlers, and the components that submit commands and listen for changes off the
 * event loop.
 */
public final class ServiceProcess implements HostedService, ChangeListener<Long, Alarm> {

	private static final int TICKS_PER_ALARM = 20;

	private static final int MAX_DELAY_MILLIS = 1000;

	private final SimulatedReplica process;

	private final Cluster cluster;

	private final RandomGenerator random;

	private final ServiceReplica service;

	private final VrOperations operations;

	private final TimerDispatcher dispatcher;

	private final LockChecker.Holder holder;

	private @Nullable Alarms alarms;

	private @Nullable LockTable locks;

	/**
	 * The op-number of the last command that this process observed, or 0 if it may have
	 * missed some.
	 */
	private long lastObserved;

	public ServiceProcess(SimulatedReplica process, Cluster cluster) {
		this.process = process;
		this.cluster = cluster;
		int incarnation = process.incarnation();
		ProcessClient client = new ProcessClient(process, cluster.events());
		this.random = new SplittableRandom(cluster.options().seed() * 53 + process.memberId() * 1000L + incarnation);
		this.service = ServiceReplica.of(this::beans);
		Duration timeout = Duration.ofNanos(cluster.options().requestTimeoutNanos());
		this.operations = this.service.template(client, timeout);
		this.dispatcher = new TimerDispatcher(client, timeout, client::isPrimary, client::wallClockNanos);
		this.service.timers().onChanged(this.dispatcher);
		this.service.service().changes().listen(Objects.requireNonNull(this.alarms).map(), this);
		new LeaseWatch(this.operations, client::isPrimary, process.clock(), client::clockLead,
				new SimulatedExecutor(client::isAlive, process::isPaused, cluster.events()))
			.listen(this.service.service().changes(), Objects.requireNonNull(this.locks));
		this.holder = new LockChecker.Holder(process, incarnation,
				new LockUser(this.operations, process.clock(), this.random, this::granted));
		cluster.checker().locks().add(this.holder);
		client.onEachTick(this::tick);
	}

	private List<Object> beans(ReplicatedState state) {
		Alarms created = new Alarms(state);
		this.alarms = created;
		LockTable table = new LockTable(state, Duration.ofSeconds(1));
		this.locks = table;
		return List.of(created, table);
	}

	@Override
	public ServiceStateMachine service() {
		return this.service.service();
	}

	private void granted(String lock, long fencingToken) {
		this.cluster.progress().count(Progress.Kind.LOCK_TAKEN, 1);
		UUID groupId = groupId();
		// Run the check as a separate event, because a future would swallow its exception
		this.cluster.events()
			.after(0, () -> this.cluster.checker().locks().granted(groupId, lock, fencingToken, this.holder));
	}

	private UUID groupId() {
		return this.process.replica().report().groupId();
	}

	private void tick() {
		this.dispatcher.send();
		this.holder.user().tick(!this.cluster.checker().alarms().isStopped());
		if (this.random.nextInt(TICKS_PER_ALARM) == 0) {
			long number = this.cluster.checker().alarms().nextNumber();
			if (number > 0) {
				this.operations.submit(new SetAlarm(number, this.random.nextInt(MAX_DELAY_MILLIS)));
				this.operations.submit(new CancelAlarm(this.random.nextLong(number) + 1));
			}
		}
	}

	@Override
	public void onChange(Change<Long, Alarm> change) {
		observe(new Observation(change.opNumber(), change.key(), change.after(), null));
	}

	@Override
	public void onRestore() {
		this.lastObserved = 0;
	}

	@Override
	public void applied(Viewstamp viewstamp, long timestampNanos, WriteSet call) {
		if (call.command().equals(GoOff.class.getSimpleName()) && call.reply()[0] != 0) {
			observe(new Observation(viewstamp.opNumber(), 0, null, Instant.ofEpochSecond(0, timestampNanos)));
		}
	}

	private void observe(Observation now) {
		if (now.after() != null && now.after().wentOff() != null) {
			this.cluster.progress().count(Progress.Kind.ALARM_OBSERVED, 1);
		}
		this.cluster.checker().alarms().of(groupId()).observe(this.lastObserved, now);
		this.lastObserved = now.opNumber();
	}

}
