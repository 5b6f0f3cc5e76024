package dev.viewstamped.internal.node;

import java.util.List;

import dev.viewstamped.internal.protocol.client.Joiner;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.jspecify.annotations.Nullable;

/**
 * The states of a {@link Node}, and the table of all transitions between them.
 */
public sealed interface NodeState {

	/**
	 * Every transition that can happen. Names in capitals are an {@link IncarnationEnd}.
	 */
	// @formatter:off
	List<Edge> EDGES = List.of(
		new Edge(Created.class,        Running.class,        "is a configured member, or has one on disk"),
		new Edge(Created.class,        Joining.class,        "has vr.join"),
		new Edge(Created.class,        Discovering.class,    "uses discovery"),
		new Edge(Created.class,        Resuming.class,       "uses discovery, and has an intact directory"),
		new Edge(Created.class,        Fenced.class,         "has a fenced directory"),
		new Edge(Resuming.class,       Running.class,        "finds no obstacle"),
		new Edge(Resuming.class,       Joining.class,        "a successor has its log"),
		new Edge(Resuming.class,       Fenced.class,         "is a copy, or yields"),
		new Edge(Resuming.class,       Discovering.class,    "REPAIRED"),
		new Edge(Fenced.class,         Discovering.class,    "REPAIRED"),
		new Edge(Discovering.class,    Joining.class,        "finds a group"),
		new Edge(Discovering.class,    Running.class,        "is a founder, or has the best copy"),
		new Edge(Joining.class,        Running.class,        "gets an ID, or is a founder after all"),
		new Edge(Joining.class,        Joining.class,        "finds other replicas to ask"),
		new Edge(Joining.class,        Discovering.class,    "the group is gone"),
		new Edge(Running.class,        Running.class,        "RELOCATED, READMITTED, RECOVERED, REDIRECTED"),
		new Edge(Running.class,        Joining.class,        "REMOVED, REDIRECTED, RENUMBERED"),
		new Edge(Running.class,        Discovering.class,    "REMOVED, REDIRECTED"),
		new Edge(Running.class,        Removed.class,        "is no longer listed, and may not join"),
		new Edge(Running.class,        Suspended.class,      "yields and is set to continue, or waits beside a younger group"),
		new Edge(Running.class,        AwaitingRepair.class, "diverges, yields otherwise, or a successor stops it"),
		new Edge(Running.class,        Stopped.class,        "any other fault"),
		new Edge(Removed.class,        Running.class,        "is listed again"),
		new Edge(Removed.class,        AwaitingRepair.class, "diverges, or a successor stops it"),
		new Edge(Removed.class,        Stopped.class,        "any other fault"),
		new Edge(Suspended.class,      Running.class,        "the other group is gone, or has lost its quorum"),
		new Edge(Suspended.class,      Joining.class,        "a successor has its log"),
		new Edge(Suspended.class,      Discovering.class,    "REPAIRED"),
		new Edge(Suspended.class,      AwaitingRepair.class, "the application stops, or its directory is fenced"),
		new Edge(Suspended.class,      Stopped.class,        "a fault"),
		new Edge(AwaitingRepair.class, Running.class,        "REPAIRED, without discovery"),
		new Edge(AwaitingRepair.class, Discovering.class,    "REPAIRED, with discovery"),
		new Edge(AwaitingRepair.class, Joining.class,        "a successor has its log"),
		new Edge(AwaitingRepair.class, Stopped.class,        "a fault"));
	// @formatter:on

	/**
	 * Return the transition from this state to another.
	 * @throws IllegalStateException if the table has none
	 */
	default Edge edgeTo(NodeState next) {
		return EDGES.stream()
			.filter((edge) -> edge.from().isInstance(this) && edge.to().isInstance(next))
			.findFirst()
			.orElseThrow(() -> new IllegalStateException("A node cannot go from " + this + " to " + next));
	}

	ReplicaReport report(String address, ReplicaOptions options);

	/** A row of the table. */
	record Edge(Class<? extends NodeState> from, Class<? extends NodeState> to, String cause) {
	}

	/** A state without a replica, and without a member ID. */
	sealed interface Outside extends NodeState {

		Condition condition();

		@Override
		default ReplicaReport report(String address, ReplicaOptions options) {
			return ReplicaReports.notJoined(address, condition(), options);
		}

	}

	/** A state with a replica, which may have stopped. */
	sealed interface WithReplica extends NodeState {

		Replica replica();

		@Override
		default ReplicaReport report(String address, ReplicaOptions options) {
			return replica().report();
		}

	}

	/** A state whose replica handles input. */
	sealed interface Active extends WithReplica {

	}

	/** A state whose replica only keeps its state, until an operator repairs it. */
	sealed interface Repairable extends WithReplica {

	}

	/** The node has not been started. */
	record Created() implements Outside {

		@Override
		public Condition condition() {
			return ReplicaReports.NOT_STARTED;
		}

	}

	/** The node waits for discovery to find or form a group. */
	record Discovering(Condition.Discovering condition) implements Outside {
	}

	/**
	 * The node has read its directory, and probes the other instances before it resumes.
	 */
	record Resuming(Condition.Discovering condition) implements Outside {
	}

	/** The node's directory must not resume, and only keeps its state for an operator. */
	record Fenced(Condition.Fenced condition) implements Outside {

		@Override
		public ReplicaReport report(String address, ReplicaOptions options) {
			return Outside.super.report(address, options).outOfGroup(Status.STOPPED, 0, this.condition);
		}

	}

	/** The node is asking a group for a member ID. */
	record Joining(Joiner joiner) implements Outside {

		@Override
		public Condition condition() {
			return this.joiner.waitingFor();
		}

	}

	/** The node runs a member or a standby. */
	record Running(Replica replica) implements Active {
	}

	/** The group has gone on with other members, and the node may not join by itself. */
	record Removed(Replica replica, Configuration members) implements Active {

		@Override
		public ReplicaReport report(String address, ReplicaOptions options) {
			ReplicaReport report = this.replica.report();
			return (report.status() == Status.STOPPED) ? report : report.outOfGroup(Status.RETIRED,
					report.quorum().reachable(), new Condition.NotAMember(address, this.members));
		}

	}

	/** The replica has yielded to another group, and is paused so that it can resume. */
	record Suspended(Replica replica) implements Repairable {
	}

	/** The replica has stopped for good, but the process can start another. */
	record AwaitingRepair(Replica replica) implements Repairable {
	}

	/**
	 * The replica has stopped, and only a new process can replace it.
	 *
	 * @param failure the fault that has made a repair impossible, if one was awaited
	 */
	record Stopped(Replica replica, @Nullable Condition failure) implements WithReplica {

		@Override
		public ReplicaReport report(String address, ReplicaOptions options) {
			ReplicaReport report = this.replica.report();
			return (this.failure != null) ? report.outOfGroup(Status.STOPPED, 1, this.failure) : report;
		}

	}

}
