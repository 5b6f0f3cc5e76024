package dev.viewstamped.internal.feature.session;

import java.util.Set;

import dev.viewstamped.VrException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpSession;
import org.jspecify.annotations.Nullable;

/**
 * Request wrapper that ties session lookups to their {@link SessionRequest}, and keeps
 * pages that do not use the session working while the group is unavailable.
 */
final class SessionRequestWrapper extends HttpServletRequestWrapper {

	/**
	 * The Spring MVC methods that look up the HTTP session on every request, but also
	 * work without one. If the group is unavailable, they get no session instead of an
	 * exception.
	 */
	private static final Set<String> INCIDENTAL_CALLERS = Set.of(
			"org.springframework.web.servlet.support.AbstractFlashMapManager.retrieveAndUpdate",
			"org.springframework.web.servlet.FrameworkServlet.publishRequestHandledEvent");

	/**
	 * The HTTP methods whose requests may proceed if the session is unavailable.
	 */
	private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD", "OPTIONS");

	private final SessionRequest state;

	SessionRequestWrapper(HttpServletRequest request, SessionRequest state) {
		super(request);
		this.state = state;
	}

	@Override
	public HttpSession getSession() {
		return this.state.resolve(super::getSession);
	}

	@Override
	public @Nullable HttpSession getSession(boolean create) {
		try {
			return this.state.resolve(() -> super.getSession(create));
		}
		catch (VrException ex) {
			if (!create && SAFE_METHODS.contains(getMethod()) && isIncidentalLookup()) {
				return null;
			}
			throw ex;
		}
	}

	@Override
	public @Nullable String getRequestedSessionId() {
		return this.state.resolve(super::getRequestedSessionId);
	}

	@Override
	public boolean isRequestedSessionIdValid() {
		return this.state.resolve(super::isRequestedSessionIdValid);
	}

	private static boolean isIncidentalLookup() {
		return StackWalker.getInstance()
			.walk((frames) -> frames
				.anyMatch((frame) -> INCIDENTAL_CALLERS.contains(frame.getClassName() + "." + frame.getMethodName())));
	}

}
