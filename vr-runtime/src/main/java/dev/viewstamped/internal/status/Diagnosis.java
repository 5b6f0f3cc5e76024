package dev.viewstamped.internal.status;

import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import dev.viewstamped.GroupCondition;
import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.internal.diagnostics.ConditionText;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.options.ShellCommands;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.PeerReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.transport.ConnectionReport;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a replica or client is not serving normally. It combines the condition
 * that the protocol reports with the connection problems that the transport reports.
 *
 * @param condition the condition
 * @param unreachable the connections to the members that are needed but unreachable
 * @param commands the shell commands that the description suggests to operators
 * @param today the date that the message suggests for {@code vr.bootstrap-date}
 */
public record Diagnosis(Condition condition, List<ConnectionReport> unreachable, ShellCommands commands,
		LocalDate today) {

	private static final String MAY_BE_ALIVE = "Their connections are still open, so they may only be busy or paused. Check their request threads, CPU and garbage collections. Stop a process that hangs for good";

	public Diagnosis(Condition condition, List<ConnectionReport> unreachable) {
		this(condition, unreachable, ShellCommands.GENERIC, LocalDate.EPOCH);
	}

	public Diagnosis(Condition condition) {
		this(condition, List.of());
	}

	public Diagnosis withAdvice(ShellCommands newCommands, LocalDate date) {
		return new Diagnosis(this.condition, this.unreachable, newCommands, date);
	}

	public Code code() {
		return this.condition.code();
	}

	/**
	 * Return whether a lost quorum may be due only to busy or paused members, because
	 * enough of the silent members still have open connections.
	 */
	boolean missingMayBeAlive() {
		return this.condition instanceof Condition.NoQuorum it
				&& this.unreachable.stream().filter(ConnectionReport::open).count() >= it.missing();
	}

	/**
	 * Describe the condition for operators.
	 * @param durable whether the replica stores its state on disk
	 */
	public GroupCondition describe(boolean durable) {
		ConditionText text = new ConditionText(durable, this.commands, this.today);
		String message = text.of(this.condition);
		if (!this.unreachable.isEmpty()) {
			message += this.unreachable.stream()
				.map((it) -> it.address() + " ("
						+ Objects.requireNonNullElse(it.problem(), "connected, but has named no primary") + ")")
				.collect(Collectors.joining(", ", (code() == Code.NO_QUORUM) ? ": " : ". Unreachable: ", ""));
		}
		if (this.condition instanceof Condition.NoQuorum it && it.lasting()) {

			message += ". " + (missingMayBeAlive() ? MAY_BE_ALIVE : text.ifMajorityIsGone(it.gone()));
		}
		return new GroupCondition(code(),
				this.unreachable.stream().filter((it) -> it.problem() != null).map(ConnectionReport::address).toList(),
				message);
	}

	/**
	 * Diagnose a member or standby.
	 * @param connections its connections to other members
	 * @param refusal the latest refused handshake, if any
	 * @param timeoutNanos the silence after which a member counts as unreachable
	 * @return the diagnosis, or {@code null} if the replica is healthy
	 */
	public static @Nullable Diagnosis ofReplica(ReplicaReport replica, List<ConnectionReport> connections,
			@Nullable Condition refusal, long timeoutNanos) {
		Condition own = replica.condition();
		if (replica.status() == Status.STOPPED || replica.status() == Status.RETIRED) {
			return (own != null) ? new Diagnosis(own) : null;
		}
		if (!replica.available() && refusal != null) {
			return new Diagnosis(refusal);
		}
		if (replica.available() && NodeReport.isCutOff(replica, connections)) {
			return new Diagnosis(new Condition.NoPrimary(replica.primary()),
					connections.stream()
						.filter((it) -> it.memberId() == replica.primary() && it.problem() != null)
						.toList());
		}
		if (own instanceof Condition.PrimaryUnreachable it) {
			return new Diagnosis(own,
					connections.stream()
						.filter((connection) -> connection.memberId() == it.primary())
						.map((connection) -> (connection.problem() != null) ? connection
								: new ConnectionReport(it.primary(), connection.address(), false, "no answer"))
						.toList());
		}
		int missing = replica.quorum().missing();
		if (missing == 0) {
			return (own != null) ? new Diagnosis(own) : null;
		}
		return new Diagnosis((own != null) ? own : new Condition.NoQuorum(missing, replica.configuration().size()),
				replica.peers()
					.stream()
					.filter((peer) -> peer.silentNanos() < 0 || peer.silentNanos() > timeoutNanos)
					.map((peer) -> unreachable(replica, peer, connections))
					.toList());
	}

	/**
	 * Diagnose a client that knows no primary, or a replica that is joining the group.
	 */
	public static Diagnosis ofClient(Condition own, List<ConnectionReport> connections, @Nullable Condition refusal) {
		return (refusal != null) ? new Diagnosis(refusal)
				: new Diagnosis(own,
						connections.stream()
							.filter((it) -> it.problem() != null || own instanceof Condition.NoPrimary)
							.toList());
	}

	private static ConnectionReport unreachable(ReplicaReport replica, PeerReport peer,
			List<ConnectionReport> connections) {
		int memberId = peer.memberId();
		Member member = replica.configuration().member(memberId);
		String address = (member != null) ? member.address() : "member " + memberId;
		for (ConnectionReport connection : connections) {
			if (connection.memberId() == memberId) {
				if (connection.problem() != null) {
					return connection;
				}
				address = connection.address();
			}
		}
		return (peer.silentNanos() < 0) ? new ConnectionReport(memberId, address, false, "no answer yet")
				: new ConnectionReport(memberId, address, false, null,
						Math.max(1, TimeUnit.NANOSECONDS.toSeconds(peer.silentNanos())), false);
	}

}
