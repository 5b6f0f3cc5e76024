package dev.viewstamped.internal.boot.console;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;

import dev.viewstamped.internal.boot.actuate.EntryOperations;
import dev.viewstamped.internal.web.ServletExchange;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.web.HttpRequestHandler;
import org.springframework.web.servlet.handler.SimpleUrlHandlerMapping;
import org.springframework.web.util.ServletRequestPathUtils;

/**
 * Serves the {@link EntryOperations} in Spring MVC.
 *
 * @param endpoint the endpoint, whose path and access level apply
 * @param entries the operations
 */
public record EntryHandler(ExposedEndpoint endpoint, EntryOperations entries) implements HttpRequestHandler {

	/**
	 * Create the mapping for this handler.
	 * @param order an order that precedes the Actuator's mapping
	 */
	public SimpleUrlHandlerMapping mapping(int order) {
		return new SimpleUrlHandlerMapping(Map.of(this.endpoint.path() + "/" + EntryOperations.PATH + "*/**", this),
				order);
	}

	@Override
	public void handleRequest(HttpServletRequest request, HttpServletResponse response) throws IOException {
		String path = Objects.requireNonNull(this.endpoint.pathBelow(ServletRequestPathUtils.parse(request)));
		this.entries.serve(path, new ServletExchange(request, response), new RequestUser(request),
				this.endpoint.isWritable());
	}

}
