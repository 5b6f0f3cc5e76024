package dev.viewstamped.internal.feature.session;

import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.viewstamped.Command;
import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.spi.Causes;
import dev.viewstamped.internal.spi.web.Problem;
import dev.viewstamped.internal.spi.web.SessionFailures;
import dev.viewstamped.session.ReplicatedSession;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import org.jspecify.annotations.Nullable;

/**
 * Repository state that spans the dispatches of one HTTP request. It caches the request's
 * session so that it is loaded only once, and records failures so that the request waits
 * for an unavailable group only once.
 */
public final class SessionRequest implements SessionFailures {

	private static final ThreadLocal<SessionRequest> CURRENT = new ThreadLocal<>();

	/** Which kind of code is looking up HTTP sessions on this thread. */
	private static final ScopedValue<Caller> CALLER = ScopedValue.newInstance();

	private volatile @Nullable HttpServletRequest request;

	private volatile @Nullable HttpServletResponse response;

	private volatile @Nullable ReplicatedSession session;

	/** The IDs that this request has found invalid, or has replaced or deleted. */
	private final Set<String> invalidIds = ConcurrentHashMap.newKeySet();

	private volatile @Nullable VrException failure;

	private volatile boolean sessionUsed;

	private volatile boolean writeFailed;

	private volatile boolean servletReached;

	/**
	 * Return the request that is bound to this thread. Outside a request, each call
	 * returns a new, empty instance.
	 */
	public static SessionRequest current() {
		SessionRequest current = CURRENT.get();
		return (current != null) ? current : new SessionRequest();
	}

	/**
	 * Bind this request to the current thread.
	 * @return a callback that restores the previous binding
	 */
	Runnable bind() {
		SessionRequest previous = CURRENT.get();
		CURRENT.set(this);
		return (previous != null) ? () -> CURRENT.set(previous) : CURRENT::remove;
	}

	void onDispatch(HttpServletRequest request, HttpServletResponse response) {
		this.request = request;
		this.response = response;
	}

	/**
	 * Run a call such as {@code getSession()} with this request bound to the current
	 * thread, so that the HTTP session that it loads is cached for this request.
	 */
	<T extends @Nullable Object> T resolve(Supplier<T> call) {
		Runnable unbind = bind();
		try {
			T result = as(Caller.SPRING_SESSION).call(call::get);
			if (result instanceof HttpSession) {
				this.sessionUsed = true;
			}
			return result;
		}
		finally {
			unbind.run();
		}
	}

	/** Return a binding under which code runs as the given kind. */
	static ScopedValue.Carrier as(Caller caller) {
		return ScopedValue.where(CALLER, caller);
	}

	private static Caller caller() {
		return CALLER.orElse(Caller.APPLICATION);
	}

	/**
	 * Run a session lookup that may use the request's cached session instead of reading
	 * from the group.
	 */
	public static <T extends @Nullable Object> T usingOwnSession(Supplier<T> lookup) {
		return as(Caller.LOOKUP).call(lookup::get);
	}

	public @Nullable ReplicatedSession own(String id) {
		ReplicatedSession own = this.session;
		return (own != null && own.getId().equals(id)) ? own : null;
	}

	boolean hasOwnSession() {
		return this.session != null;
	}

	public void onCreated(ReplicatedSession created) {
		if (caller() == Caller.SPRING_SESSION) {
			this.session = created;
		}
	}

	/**
	 * Find an HTTP session. Application code gets it from the group, but Spring Session's
	 * filter gets the one cached for this request. The filter repeats its lookup when the
	 * response is committed. If a concurrent login had changed the ID, a fresh lookup
	 * would fail, and the filter would send the outdated ID to the browser.
	 */
	public @Nullable ReplicatedSession find(String id, Function<String, @Nullable ReplicatedSession> loader) {
		ReplicatedSession own = own(id);
		if (own != null && caller() != Caller.APPLICATION) {
			return own;
		}
		if (this.invalidIds.contains(id)) {
			return null;
		}
		ReplicatedSession found = loader.apply(id);
		if (caller() == Caller.SPRING_SESSION) {
			if (found == null) {
				this.invalidIds.add(id);
			}
			else if (this.session == null) {
				this.session = found;
			}
		}
		return found;
	}

	/**
	 * Record that an HTTP session was saved or deleted, so that this request treats a
	 * replaced ID as invalid without asking the group.
	 * @param before the previous ID, or {@code null} if there was none
	 * @param after the current ID, or {@code null} if there is none
	 */
	public void onIdChanged(@Nullable String before, @Nullable String after) {
		if (before != null) {
			this.invalidIds.add(before);
		}
		if (after != null) {
			this.invalidIds.remove(after);
		}
	}

	boolean isSessionUsed() {
		return this.sessionUsed;
	}

	/**
	 * Drop the request's cached session if it has the given ID.
	 * @return the session key, or {@code null} if the ID belongs to another session
	 */
	public @Nullable UUID forget(String id) {
		ReplicatedSession own = own(id);
		if (own == null) {
			return null;
		}
		this.session = null;
		return own.key();
	}

	/**
	 * Call the group, unless an earlier call for this request timed out.
	 */
	public <T extends @Nullable Object> @Nullable T send(Supplier<T> call) {
		VrException earlier = this.failure;
		if (earlier instanceof ReplicaUnavailableException || earlier instanceof CommandOutcomeUnknownException) {
			throw earlier;
		}
		try {
			return call.get();
		}
		catch (VrException ex) {
			this.failure = ex;
			throw ex;
		}
	}

	/** Execute a command for the request of this thread. */
	public static <R extends @Nullable Object> @Nullable R execute(VrOperations vr, Command<R> command) {
		return current().send(() -> vr.execute(command));
	}

	public void write(Runnable write) {
		try {
			write.run();
		}
		catch (RuntimeException ex) {
			this.writeFailed = true;
			throw ex;
		}
	}

	/**
	 * Return whether a write failed and the response is an error. Another attempt to save
	 * would only break the error page.
	 */
	public boolean isReportingFailure() {
		HttpServletRequest request = this.request;
		HttpServletResponse response = this.response;
		return this.writeFailed && request != null && response != null
				&& (request.getDispatcherType() == DispatcherType.ERROR
						|| response.getStatus() >= HttpServletResponse.SC_BAD_REQUEST);
	}

	@Override
	public @Nullable VrException findGroupFailure(Throwable thrown) {
		return Causes.first(thrown, (cause) -> (cause == this.failure) ? this.failure : null);
	}

	@Override
	public Problem problemOf(VrException failure) {
		return SessionProblem.of(failure, this.writeFailed, this.servletReached);
	}

	void servletReached() {
		this.servletReached = true;
	}

	/** The kinds of code that look up sessions. */
	enum Caller {

		/** Application code, which gets each session from the group. */
		APPLICATION,

		/** Spring Session's filter, which finds or creates the request's own session. */
		SPRING_SESSION,

		/**
		 * The session registry or an error page, which can use the cached session.
		 */
		LOOKUP

	}

}
