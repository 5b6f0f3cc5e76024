package dev.viewstamped.sample.config.security;

import java.util.List;
import java.util.regex.Pattern;

import dev.viewstamped.VrException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.web.AuthenticationEntryPoint;
import org.springframework.security.web.access.AccessDeniedHandler;
import org.springframework.security.web.authentication.AuthenticationFailureHandler;
import org.springframework.security.web.authentication.AuthenticationSuccessHandler;
import org.springframework.security.web.authentication.logout.LogoutSuccessHandler;

/**
 * Decides where a caller goes before and after signing in: a browser to the sign-in page
 * and back, and everyone else to a 401.
 */
class SignInFlow implements AuthenticationEntryPoint, AccessDeniedHandler, AuthenticationSuccessHandler,
		AuthenticationFailureHandler, LogoutSuccessHandler {

	static final String LOGIN = "/login";

	/** The request parameter or attribute with the page to return to. */
	private static final String CONTINUE = "continue";

	/** The only targets of a redirect, so that a link cannot lead to another site. */
	private static final Pattern PAGE = Pattern.compile("/|/(ui|vr-console)(/[\\w-]*(\\.html)?)?");

	private static final Log logger = LogFactory.getLog(SignInFlow.class);

	private final BrowserSessions sessions;

	private final Refusals refusals;

	private final List<String> challenges;

	/**
	 * Create a flow.
	 * @param challenges the values of {@code WWW-Authenticate} for programs
	 */
	SignInFlow(BrowserSessions sessions, Refusals refusals, List<String> challenges) {
		this.sessions = sessions;
		this.refusals = refusals;
		this.challenges = challenges;
	}

	/**
	 * Return the page to show after signing in.
	 */
	static String target(HttpServletRequest request) {
		String page = (request.getAttribute(CONTINUE) instanceof String remembered) ? remembered
				: request.getParameter(CONTINUE);
		return (page != null && PAGE.matcher(page).matches()) ? page : "/";
	}

	static void setTarget(HttpServletRequest request, String page) {
		request.setAttribute(CONTINUE, page);
	}

	static String targetQuery(String page) {
		return "?" + CONTINUE + "=" + page;
	}

	@Override
	public void commence(HttpServletRequest request, HttpServletResponse response, AuthenticationException ex) {
		if (opensPage(request)) {
			redirect(LOGIN + targetQuery(pathOf(request)), request, response);
			return;
		}
		// A challenge would make the browser ask for a password on top of our own pages
		if (request.getHeader(HttpHeaders.REFERER) == null
				&& !"same-origin".equals(request.getHeader("Sec-Fetch-Site"))) {
			this.challenges.forEach((challenge) -> response.addHeader(HttpHeaders.WWW_AUTHENTICATE, challenge));
		}
		this.refusals.send(
				HttpStatus.UNAUTHORIZED, (request.getHeader(HttpHeaders.AUTHORIZATION) != null)
						? "The credentials are not valid" : "Sign in, or send credentials in the Authorization header",
				request, response);
	}

	@Override
	public void handle(HttpServletRequest request, HttpServletResponse response, AccessDeniedException ex) {
		if (opensPage(request)) {
			redirect(LOGIN + targetQuery(pathOf(request)) + "&denied", request, response);
		}
		else if (pathOf(request).equals(LOGIN) && acceptsHtml(request)) {
			redirect(LOGIN + targetQuery(target(request)) + "&expired", request, response);
		}
		else {
			this.refusals.handle(request, response, ex);
		}
	}

	private static boolean opensPage(HttpServletRequest request) {
		return !CrossSiteFilter.isWrite(request) && PAGE.matcher(pathOf(request)).matches() && acceptsHtml(request);
	}

	private static boolean acceptsHtml(HttpServletRequest request) {
		return String.valueOf(request.getHeader(HttpHeaders.ACCEPT)).contains(MediaType.TEXT_HTML_VALUE);
	}

	private static String pathOf(HttpServletRequest request) {
		return request.getRequestURI().substring(request.getContextPath().length());
	}

	@Override
	public void onAuthenticationSuccess(HttpServletRequest request, HttpServletResponse response,
			Authentication authentication) {
		this.sessions.open(authentication, request, response);
		redirect(target(request), request, response);
	}

	@Override
	public void onAuthenticationFailure(HttpServletRequest request, HttpServletResponse response,
			AuthenticationException ex) {
		boolean password = ex instanceof BadCredentialsException;
		if (!password) {
			logger.warn("A sign-in failed: " + String.valueOf(ex.getMessage()).replaceAll("\\p{Cntrl}", " "));
		}
		redirect(LOGIN + targetQuery(target(request)) + (password ? "&refused" : "&failed"), request, response);
	}

	@Override
	public void onLogoutSuccess(HttpServletRequest request, HttpServletResponse response,
			@Nullable Authentication authentication) {
		try {
			this.sessions.close(request, response);
			redirect(LOGIN + "?logout", request, response);
		}
		catch (VrException ex) {
			logger.warn("A sign-out failed: " + ex.getMessage());
			this.refusals.send(HttpStatus.SERVICE_UNAVAILABLE,
					"You are still signed in, because the group has not confirmed your sign-out. Sign out again later",
					request, response);
		}
	}

	/**
	 * Redirect to a location without a host, which is also correct behind a proxy.
	 */
	private static void redirect(String path, HttpServletRequest request, HttpServletResponse response) {
		response.setStatus(HttpStatus.FOUND.value());
		response.setHeader(HttpHeaders.LOCATION, request.getContextPath() + path);
	}

}
