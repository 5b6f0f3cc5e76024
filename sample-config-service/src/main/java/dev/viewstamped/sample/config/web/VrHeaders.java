package dev.viewstamped.sample.config.web;

import java.util.regex.Pattern;

import dev.viewstamped.CommandResult;
import dev.viewstamped.GroupMonitor;
import dev.viewstamped.GroupStatus;
import dev.viewstamped.QueryResult;
import dev.viewstamped.ReadToken;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * Writes the {@code VR-*} HTTP response headers: the responding replica, its view and
 * epoch, and the token for causal reads.
 */
@Component
class VrHeaders {

	static final String MEMBER = "VR-Member";

	static final String VIEW = "VR-View";

	static final String EPOCH = "VR-Epoch";

	static final String TOKEN = "VR-Token";

	static final String OP = "VR-Op";

	static final String CONSISTENCY = "VR-Consistency";

	private static final Pattern ECHOED = Pattern.compile("[\\x21-\\x7e]{1,256}");

	private final GroupMonitor group;

	private volatile @Nullable String latestToken;

	VrHeaders(GroupMonitor group) {
		this.group = group;
	}

	/**
	 * Write the initial headers: the replica, and the token for the state that the caller
	 * is known to have seen. Handling the request may replace the token.
	 */
	void writeInitial(HttpServletRequest request, HttpServletResponse response) {
		describeReplica(response);
		String token = request.getHeader(TOKEN);
		boolean echoed = token != null && ECHOED.matcher(token).matches();
		response.setHeader(TOKEN, echoed ? token : latestToken());
	}

	/**
	 * Replace the caller's token in the response, because it is invalid.
	 */
	void discardToken(HttpServletResponse response) {
		response.setHeader(TOKEN, latestToken());
	}

	void writeCommandResult(CommandResult<?> result, HttpServletResponse response) {
		seen(result.token(), result.token(), response);
		response.setHeader(OP, Long.toString(result.viewstamp().opNumber()));
	}

	/**
	 * Write the token for the latest state that the caller has seen. A stale read may
	 * return an older state than the caller saw before.
	 */
	void writeQueryResult(QueryResult<?> result, HttpServletRequest request, HttpServletResponse response) {
		seen(result.token(), later(request.getHeader(TOKEN), result.token()), response);
	}

	private void seen(String localToken, String callerToken, HttpServletResponse response) {
		this.latestToken = localToken;
		describeReplica(response);
		response.setHeader(TOKEN, callerToken);
	}

	private static String later(@Nullable String before, String now) {
		return (before != null && isLater(before, now)) ? before : now;
	}

	private static boolean isLater(String before, String now) {
		try {
			return ReadToken.parse(before).isAfter(ReadToken.parse(now));
		}
		catch (IllegalArgumentException ex) {
			// An invalid token is ignored here, because only a causal read requires a
			// valid one
			return false;
		}
	}

	/**
	 * Return a token for a caller that has not seen any state. The group may not be known
	 * yet, and is never known in an application without a replica.
	 */
	private String latestToken() {
		String token = this.latestToken;
		if (token != null) {
			return token;
		}
		GroupStatus.Replica replica = this.group.status().replica();
		if (replica == null || replica.groupId() == null) {
			return ReadToken.NOTHING_SEEN.encode();
		}
		return new ReadToken(replica.groupId(), replica.epoch(), 0).encode();
	}

	private void describeReplica(HttpServletResponse response) {
		GroupStatus.Replica replica = this.group.status().replica();
		if (replica != null) {
			response.setHeader(MEMBER, Integer.toString(replica.memberId()));
			response.setHeader(VIEW, Long.toString(replica.view()));
			response.setHeader(EPOCH, Long.toString(replica.epoch()));
		}
	}

}
