package dev.viewstamped.sample.config.pages;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * Lets a browser address the names {@code .} and {@code ..}, which it removes from a path
 * even if they are encoded. The path has {@code -} in place of the name, and a query
 * parameter has the name: {@code /api/v1/configs/shop/prod/-?key=..}. Controllers check
 * permissions for the names that they receive, so this grants nothing.
 */
class DotNames implements HandlerInterceptor {

	private static final String PLACEHOLDER = "-";

	@Override
	public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
		if (request.getQueryString() != null
				&& request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE) instanceof Map<?, ?> variables
				&& variables.containsValue(PLACEHOLDER)) {
			Map<String, List<String>> parameters = UriComponentsBuilder.newInstance()
				.query(request.getQueryString())
				.build()
				.getQueryParams();
			Map<Object, Object> names = new LinkedHashMap<>(variables);
			// Asking the request for a parameter could consume the body of an import
			parameters.forEach((variable, values) -> {
				String name = values.get(0);
				if (".".equals(name) || "..".equals(name)) {
					names.replace(variable, PLACEHOLDER, name);
				}
			});
			request.setAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE, names);
		}
		return true;
	}

}
