package dev.viewstamped.sample.config.web;

import dev.viewstamped.Command;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandResult;
import dev.viewstamped.GroupMonitor;
import dev.viewstamped.GroupStatus;
import dev.viewstamped.Query;
import dev.viewstamped.QueryResult;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.sample.config.store.ChangeResult;
import dev.viewstamped.sample.config.store.FullState;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.stereotype.Component;

/**
 * Executes commands and queries for an HTTP request, and adds their metadata to the
 * response headers.
 */
@Component
public class HttpOperations {

	private static final Log logger = LogFactory.getLog(HttpOperations.class);

	private final VrOperations operations;

	private final VrHeaders headers;

	private final GroupMonitor group;

	private final FullState fullState;

	HttpOperations(VrOperations operations, VrHeaders headers, GroupMonitor group, FullState fullState) {
		this.operations = operations;
		this.headers = headers;
		this.group = group;
		this.fullState = fullState;
	}

	public <R> R execute(Command<R> command, HttpServletResponse response) {
		CommandResult<R> result = this.fullState.makeRoomFor(() -> this.operations.executeForResult(command));
		this.headers.writeCommandResult(result, response);
		return result.value();
	}

	/**
	 * Apply changes atomically.
	 * @throws ApiException if a precondition failed
	 */
	public ChangeResult apply(Command<ChangeResult> command, HttpServletResponse response) {
		ChangeResult result = execute(command, response);
		if (!result.conflicts().isEmpty()) {
			throw ApiException.conflicts(result.conflicts());
		}
		return result;
	}

	/**
	 * Run a query with the consistency that the request asks for.
	 */
	public <R> R query(Query<R> query, HttpServletRequest request, HttpServletResponse response) {
		return query(query, RequestedRead.of(request), request, response);
	}

	public <R> R query(Query<R> query, ReadOptions options, HttpServletRequest request, HttpServletResponse response) {
		return queryAndWriteHeaders(query, options, request, response).value();
	}

	private <R> QueryResult<R> queryAndWriteHeaders(Query<R> query, ReadOptions options, HttpServletRequest request,
			HttpServletResponse response) {
		QueryResult<R> result = queryForResult(query, options, response);
		this.headers.writeQueryResult(result, request, response);
		return result;
	}

	/**
	 * Run a linearizable query, or fall back to a stale read if there is no quorum. For
	 * these callers, a result that lacks the latest writes is better than no result.
	 */
	public <R> QueryResult<R> queryWithStaleFallback(Query<R> query, HttpServletRequest request,
			HttpServletResponse response) {
		if (hasQuorum()) {
			try {
				return queryAndWriteHeaders(query, ReadOptions.linearizable(), request, response);
			}
			catch (ReplicaUnavailableException | CommandRejectedException ex) {
				logger.debug("Falling back to a stale read because the group did not respond", ex);
			}
		}
		QueryResult<R> result = queryAndWriteHeaders(query, ReadOptions.stale(), request, response);
		response.setHeader(VrHeaders.CONSISTENCY, "stale");
		return result;
	}

	private boolean hasQuorum() {
		GroupStatus.Replica replica = this.group.status().replica();
		return replica == null || replica.hasQuorum();
	}

	private <R> QueryResult<R> queryForResult(Query<R> query, ReadOptions options, HttpServletResponse response) {
		try {
			return this.operations.queryForResult(query, options);
		}
		catch (CommandRejectedException ex) {
			if (ex.getReason() != CommandRejectedException.Reason.TOO_LARGE) {
				throw ex;
			}
			throw ApiException.tooLarge("The requested entries are too large for one read, which is limited to 16 MB. "
					+ "Export fewer applications with the parameter 'only'. If one profile is too large, "
					+ "page through it with /api/v1/search, and delete or move entries");
		}
		catch (IllegalArgumentException ex) {
			if (options.consistency() != Consistency.CAUSAL) {
				throw ex;
			}
			this.headers.discardToken(response);
			throw ApiException.badRequest("The header %s is not a token from an earlier response: %s"
				.formatted(VrHeaders.TOKEN, ex.getMessage()), ex);
		}
	}

}
