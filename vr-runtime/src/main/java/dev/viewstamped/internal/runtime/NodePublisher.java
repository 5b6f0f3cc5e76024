package dev.viewstamped.internal.runtime;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.options.ShellCommands;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.status.Diagnosis;
import dev.viewstamped.internal.status.NodeReport;
import dev.viewstamped.internal.status.NodeWatch;
import dev.viewstamped.internal.transport.ClientTransport;
import dev.viewstamped.internal.transport.ConnectionReport;
import dev.viewstamped.internal.transport.ReplicaTransport;
import dev.viewstamped.internal.transport.TransportCounters;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Builds the local replica's status report, publishes it to other threads, and logs
 * changes. Confined to the event loop once that has started.
 */
final class NodePublisher {

	private static final Log logger = NonBlockingLog.of(ReplicaRuntime.class);

	private static final long PUBLISH_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

	/**
	 * The interval between status reports while the replica is healthy. It is longer than
	 * {@link #PUBLISH_NANOS} to save CPU time, since a report is expensive to build.
	 */
	private static final long HEALTHY_PUBLISH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	/** The interval between status reports while the group is steady. */
	private static final long STEADY_PUBLISH_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final String group;

	private final ReplicaTransport transport;

	private final ReplicaDisk disk;

	private final Time time;

	private final long viewChangeTimeoutNanos;

	private final ShellCommands commands;

	private final NodeWatch watch;

	private final Consumer<NodeReport> publisher;

	private ReplicaReport last;

	private long publishedNanos;

	private boolean healthy;

	/**
	 * Create a publisher.
	 * @param viewChangeTimeoutNanos the time without a message after which a member
	 * counts as out of contact
	 * @param commands the shell commands that condition messages suggest to operators
	 * @param initial the replica's report before it has started
	 */
	NodePublisher(String group, ReplicaTransport transport, ReplicaDisk disk, Time time, long viewChangeTimeoutNanos,
			ShellCommands commands, ReplicaReport initial, Consumer<NodeReport> publisher) {
		this.group = group;
		this.transport = transport;
		this.disk = disk;
		this.time = time;
		this.viewChangeTimeoutNanos = viewChangeTimeoutNanos;
		this.watch = new NodeWatch(logger, viewChangeTimeoutNanos);
		this.commands = commands;
		this.last = initial;
		this.publisher = publisher;
	}

	String group() {
		return this.group;
	}

	String name() {
		return NodeWatch.name(this.group, this.last);
	}

	ReplicaReport last() {
		return this.last;
	}

	boolean isDue(boolean steady) {
		long healthyNanos = steady ? STEADY_PUBLISH_NANOS : HEALTHY_PUBLISH_NANOS;
		return this.time.monotonicNanos() - this.publishedNanos >= (this.healthy ? healthyNanos : PUBLISH_NANOS);
	}

	boolean isHealthy() {
		return this.healthy;
	}

	void newIncarnation() {
		this.watch.newIncarnation();
	}

	/**
	 * Publish the status of the replica, with the addresses that are currently in use.
	 */
	void publish(ReplicaReport report, String ownAddress) {
		publish(withAddresses(report, ownAddress, this.transport.connections()));
	}

	void publish(ReplicaReport report) {
		List<ConnectionReport> connections = this.transport.connections();
		publish(report,
				Diagnosis.ofReplica(report, connections, this.transport.condition(), this.viewChangeTimeoutNanos),
				connections, this.transport.counters());
	}

	/**
	 * Publish that the replica has stopped for a reason that it cannot report itself.
	 */
	void publishStopped(Condition condition) {
		publish(this.last.outOfGroup(Status.STOPPED, 1, condition));
	}

	/**
	 * Publish the status of a node that is still locating its group.
	 * @param report a placeholder report for the future replica
	 * @param connections the connections that are used to locate the group
	 */
	void publish(ReplicaReport report, ClientTransport connections) {
		List<ConnectionReport> reports = connections.connections();
		publish(report,
				Diagnosis.ofClient(Objects.requireNonNull(report.condition()), reports, connections.condition()),
				reports, connections.counters());
	}

	private void publish(ReplicaReport report, @Nullable Diagnosis diagnosis, List<ConnectionReport> connections,
			TransportCounters counters) {
		long now = this.time.monotonicNanos();
		this.publishedNanos = now;
		this.last = report;
		NodeReport node = new NodeReport(this.group, report, report.primary(),
				(diagnosis != null) ? diagnosis.withAdvice(this.commands,
						LocalDate.ofInstant(Instant.EPOCH.plusNanos(this.time.wallClockNanos()), ZoneOffset.UTC))
						: null,
				connections, counters, this.disk.report());
		this.healthy = diagnosis == null && node.isAvailable();
		this.publisher.accept(node);
		this.watch.accept(node, now);
	}

	/**
	 * Return a copy of a report with the addresses that are currently in use.
	 */
	private static ReplicaReport withAddresses(ReplicaReport report, String ownAddress,
			List<ConnectionReport> connections) {
		List<Member> members = new ArrayList<>();
		for (Member member : report.configuration().members()) {
			String address = member.address();
			if (member.memberId() == report.memberId()) {
				address = ownAddress;
			}
			for (ConnectionReport connection : connections) {
				if (connection.memberId() == member.memberId() && !connection.address().isEmpty()) {
					address = connection.address();
				}
			}
			members.add(new Member(member.memberId(), address));
		}
		return report.withConfiguration(report.configuration().withMembers(members));
	}

}
