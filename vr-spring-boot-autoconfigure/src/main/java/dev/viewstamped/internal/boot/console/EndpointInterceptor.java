package dev.viewstamped.internal.boot.console;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import dev.viewstamped.internal.boot.actuate.ActionBody;
import dev.viewstamped.internal.web.ServletExchange;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpStatus;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.web.cors.CorsConfiguration;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.util.ServletRequestPathUtils;

/**
 * Applies the {@link CrossSiteWritePolicy} and the {@link KnownParameters} to the
 * {@code vr} endpoint in Spring MVC.
 */
public final class EndpointInterceptor implements HandlerInterceptor {

	private final ExposedEndpoint endpoint;

	private final CrossSiteWritePolicy policy;

	public EndpointInterceptor(ExposedEndpoint endpoint, @Nullable CorsConfiguration cors) {
		this.endpoint = endpoint;
		this.policy = new CrossSiteWritePolicy(cors);
	}

	@Override
	public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler)
			throws IOException {
		if (!isForEndpoint(request)) {
			return true;
		}
		ServletExchange exchange = new ServletExchange(request, response);
		if (this.policy.refuses(new ServletServerHttpRequest(request))) {
			exchange.sendMessage(HttpStatus.FORBIDDEN, CrossSiteWritePolicy.REFUSAL);
			return false;
		}
		String refusal = checkParameters(exchange);
		if (refusal != null) {
			exchange.sendMessage(HttpStatus.BAD_REQUEST, refusal);
		}
		return refusal == null;
	}

	private @Nullable String checkParameters(ServletExchange exchange) throws IOException {
		String path = Objects
			.requireNonNullElse(this.endpoint.pathBelow(ServletRequestPathUtils.parse(exchange.request())), "");
		Map<String, List<String>> parameters = new LinkedHashMap<>();
		exchange.request().getParameterMap().forEach((name, values) -> parameters.put(name, List.of(values)));
		String refusal = KnownParameters.refusal(exchange.method(), path, parameters);
		if (refusal != null || KnownParameters.takesBody(exchange.method(), path)) {
			return refusal;
		}
		return ActionBody.isEmpty(exchange.readBody(ActionBody.MAX_BYTES + 1)) ? null : ActionBody.NOT_EMPTY;
	}

	/**
	 * Return whether a request is for the {@code vr} endpoint. This checks the handler's
	 * mapping pattern, which does not depend on how the request spells its path.
	 */
	private boolean isForEndpoint(HttpServletRequest request) {
		return request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE) instanceof String pattern
				&& (pattern + "/").startsWith(this.endpoint.path() + "/");
	}

}
