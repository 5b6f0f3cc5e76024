package dev.viewstamped.sample.config.security;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaTypeFactory;
import org.springframework.security.web.csrf.CsrfToken;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.util.HtmlUtils;

/**
 * Serves the sign-in page and its files. It is a filter, because the console needs it on
 * the management port too, where the service's controllers are not mapped.
 */
class SignInPage extends OncePerRequestFilter {

	private static final Map<String, Resource> FILES = Map.of("/login/theme.css",
			new ClassPathResource("dev/viewstamped/console/theme.css"), "/login/icon.svg",
			new ClassPathResource("dev/viewstamped/console/icon.svg"), "/login/login.css",
			new ClassPathResource("login/login.css"));

	private static final Resource TEMPLATE = new ClassPathResource("login/login.html");

	/** Has no action, so that the page's query and fragment survive the sign-in. */
	@SuppressWarnings("InlineFormatString") // The markup would hide the logic
	private static final String FORM = """
			<form class="stack" method="post">
				<input type="hidden" name="%s" value="%s">
				<div class="field"><label for="username">User name</label>
					<input id="username" name="username" type="text" autocomplete="username" autocapitalize="none" required autofocus></div>
				<div class="field"><label for="password">Password</label>
					<input id="password" name="password" type="password" autocomplete="current-password" required></div>
				<button class="primary">Sign in</button>
			</form>
			""";

	private final boolean passwords;

	private final Providers providers;

	SignInPage(boolean passwords, Providers providers) {
		this.passwords = passwords;
		this.providers = providers;
	}

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws ServletException, IOException {
		String path = CrossSiteFilter.isWrite(request) ? ""
				: request.getRequestURI().substring(request.getContextPath().length());
		Resource file = FILES.get(path);
		if (file != null) {
			response.setContentType(MediaTypeFactory.getMediaType(file).orElseThrow().toString());
			response.getOutputStream().write(file.getContentAsByteArray());
		}
		else if (path.equals(SignInFlow.LOGIN)) {
			String page = TEMPLATE.getContentAsString(StandardCharsets.UTF_8)
				.formatted(message(request) + choices(request));
			response.setContentType("text/html;charset=UTF-8");
			response.setHeader(HttpHeaders.CACHE_CONTROL, "no-store");
			response.getWriter().write(page);
		}
		else {
			chain.doFilter(request, response);
		}
	}

	private static String message(HttpServletRequest request) {
		if (request.getParameter("refused") != null) {
			return banner("danger", "The user name or the password is wrong.");
		}
		if (request.getParameter("failed") != null) {
			return banner("danger", "Signing in has failed. Try again, or ask an operator to look at the log.");
		}
		if (request.getParameter("expired") != null) {
			return banner("warn", "The form had expired. Sign in again.");
		}
		if (request.getParameter("denied") != null) {
			return banner("warn",
					"Only an operator of the whole service may open that page. Go back, or sign in as another user.");
		}
		return (request.getParameter("logout") != null) ? banner("ok", "You have signed out.") : "";
	}

	private String choices(HttpServletRequest request) {
		StringBuilder html = new StringBuilder();
		this.providers.namesById()
			.forEach((id,
					name) -> html.append("<a class=\"button\" href=\"oauth2/authorization/%s\">Continue with %s</a>"
						.formatted(HtmlUtils.htmlEscape(id + SignInFlow.targetQuery(SignInFlow.target(request))),
								HtmlUtils.htmlEscape(name))));
		if (this.passwords && request.getAttribute(CsrfToken.class.getName()) instanceof CsrfToken token) {
			html.append(html.isEmpty() ? "" : "<p class=\"or muted small\">or</p>");
			html.append(FORM.formatted(token.getParameterName(), HtmlUtils.htmlEscape(token.getToken())));
		}
		return html.isEmpty() ? banner("info", "This service only accepts bearer tokens, so a browser cannot sign in.")
				: html.toString();
	}

	private static String banner(String tone, String text) {
		return "<div class=\"banner " + tone + "\" role=\"alert\"><div>" + text + "</div></div>";
	}

	/**
	 * The OpenID Connect providers that the page offers.
	 *
	 * @param namesById the display names by registration ID
	 */
	record Providers(Map<String, String> namesById) {

	}

}
