package dev.viewstamped.internal.transport;

import java.time.Duration;
import java.util.UUID;
import java.util.function.BiFunction;

import javax.net.ssl.SSLEngine;

import dev.viewstamped.internal.protocol.handshake.Identity;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.model.Member;
import org.jspecify.annotations.Nullable;

/**
 * Settings of a transport: the identity of this process, its secrets and its limits.
 *
 * @param group the name of the group; peers from another group are refused
 * @param memberId the initial member ID, or {@link #NO_MEMBER} for a client or a process
 * that joins a running group
 * @param processId a random, unique ID of this process
 * @param memberCount the number of members in the initial configuration, or 0 for a
 * process that joins a running group and was not given that list
 * @param secret the shared secret that authenticates connections between members
 * @param clientSecret the shared secret for client connections, which do not need the
 * members' secret
 * @param tlsEngines creates the engine of a {@code wss} connection to a host and port, or
 * {@code null} for the JVM's default. Consulted on every connect attempt, since
 * certificates may be rotated at runtime
 * @param maxCommandBytes the maximum size of a command, in bytes
 * @param maxQueueBytes the maximum size of a connection's send queue, in bytes
 * @param ioTimeout how long a running process may take to read or answer
 */
public record TransportSettings(String group, int memberId, UUID processId, int memberCount, SharedSecret secret,
		SharedSecret clientSecret, @Nullable BiFunction<String, Integer, SSLEngine> tlsEngines, int maxCommandBytes,
		int maxQueueBytes, Duration ioTimeout) {

	/**
	 * The member ID of a process that is not a member.
	 */
	public static final int NO_MEMBER = Identity.NO_MEMBER;

	/**
	 * The longest time for which a process can be frozen and still keep its connections.
	 * After a longer pause it reconnects, because its machine may have been suspended or
	 * moved.
	 */
	public static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

	private static final int SMALLEST_MAX_FRAME_BYTES = QueryReply.MAX_RESULT_BYTES + (1 << 20);

	private static final int LARGEST_MAX_FRAME_BYTES = 1 << 30;

	private static final int SMALLEST_MAX_REQUEST_FRAME_BYTES = 1 << 20;

	private static final Duration MIN_CONNECT_TIMEOUT = Duration.ofSeconds(5);

	public TransportSettings {
		if (memberCount < 0 || memberId < NO_MEMBER || memberId >= Member.MAX_ID) {
			throw new IllegalArgumentException(
					"Member ID " + memberId + " is invalid for a group of " + memberCount + " members");
		}
		if (maxCommandBytes < 1) {
			throw new IllegalArgumentException("'maxCommandBytes' must be positive, was " + maxCommandBytes);
		}
		if (ioTimeout.toMillis() < 1) {
			throw new IllegalArgumentException("'ioTimeout' must be at least 1 ms, was " + ioTimeout);
		}
	}

	/**
	 * Return the settings with which this process is a client of another group.
	 * @param otherGroup the name of that group
	 * @param addressCount the number of its members whose addresses are known
	 */
	public TransportSettings forClientOf(String otherGroup, int addressCount) {
		return new TransportSettings(otherGroup, NO_MEMBER, this.processId, addressCount, this.secret,
				this.clientSecret, this.tlsEngines, this.maxCommandBytes, this.maxQueueBytes, this.ioTimeout);
	}

	/**
	 * Return the maximum size of a frame, and therefore of a message. Larger messages are
	 * dropped.
	 */
	public int maxFrameBytes() {
		long twice = Math.min(2L * this.maxCommandBytes, LARGEST_MAX_FRAME_BYTES);
		return (int) Math.max(twice, SMALLEST_MAX_FRAME_BYTES);
	}

	/**
	 * Return the maximum size of a frame from a client. It is up to twice the command
	 * size limit, so that an oversized command still arrives and can be answered with a
	 * rejection.
	 */
	int maxRequestFrameBytes() {
		return (int) Math.min(maxFrameBytes(), Math.max(2L * this.maxCommandBytes, SMALLEST_MAX_REQUEST_FRAME_BYTES));
	}

	/**
	 * Return the maximum total size of all partially received client frames.
	 */
	int maxUnfinishedBytes() {
		return (int) Math.min(Integer.MAX_VALUE, Math.max(2L * maxRequestFrameBytes(), this.maxQueueBytes));
	}

	/**
	 * Return the timeout for opening a WebSocket, and for the handshake that follows.
	 */
	Duration connectTimeout() {
		return (this.ioTimeout.compareTo(MIN_CONNECT_TIMEOUT) > 0) ? this.ioTimeout : MIN_CONNECT_TIMEOUT;
	}

	/**
	 * Return how long the remote end may neither send nor receive before its connection
	 * is closed. Peers send heartbeats more often than this. The same timeout limits how
	 * long a client's frame may take to arrive.
	 */
	Duration silenceTimeout() {
		return LONGEST_PAUSE.plus(this.ioTimeout.multipliedBy(2));
	}

	@Override
	public String toString() {
		return "TransportSettings[group=" + this.group + ", memberId=" + this.memberId + ", boot=" + this.processId
				+ ", memberCount=" + this.memberCount + "]";
	}

}
