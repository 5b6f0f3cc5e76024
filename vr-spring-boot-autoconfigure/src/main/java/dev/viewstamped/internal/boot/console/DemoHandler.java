package dev.viewstamped.internal.boot.console;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.viewstamped.internal.boot.actuate.WriteAuthorization;
import dev.viewstamped.internal.boot.web.LocalConnections;
import dev.viewstamped.internal.embedded.demo.Demo;
import dev.viewstamped.internal.embedded.demo.DemoLoad;
import dev.viewstamped.internal.web.ServletExchange;
import jakarta.servlet.ServletRequestEvent;
import jakarta.servlet.ServletRequestListener;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.HttpRequestHandler;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.handler.SimpleUrlHandlerMapping;

/**
 * Serves the requests of the {@link Demo}, such as crashing a replica. They are mapped
 * below the {@code vr} endpoint's path, so that its security rules apply.
 * <p>
 * This is not an Actuator operation, because it must not be exposed over JMX, must be
 * able to act after responding, and must answer 404 whenever there is no demo.
 */
public final class DemoHandler implements HttpRequestHandler {

	private static final Pattern LOOPBACK = Pattern.compile("(?i)localhost|127(\\.\\d{1,3}){3}|\\[?(::1|(0:){7}1)]?");

	private static final Pattern MEMBER_ACTION = Pattern.compile("POST (crash|restart)/(\\d{1,9})");

	private final @Nullable Demo demo;

	private final ExposedEndpoint endpoint;

	private final WriteAuthorization authorization;

	/**
	 * Create a handler.
	 * @param demo the demo, or {@code null} to respond with 404
	 * @param endpoint the endpoint, whose path and access level apply
	 * @param authorization decides who may write
	 */
	public DemoHandler(@Nullable Demo demo, ExposedEndpoint endpoint, WriteAuthorization authorization) {
		this.authorization = authorization;
		this.demo = demo;
		this.endpoint = endpoint;
	}

	/**
	 * Create the mapping for this handler.
	 * @param order an order that precedes the Actuator's mapping
	 */
	public SimpleUrlHandlerMapping mapping(int order) {
		return new SimpleUrlHandlerMapping(Map.of(this.endpoint.path() + "/demo/**", this), order);
	}

	@Override
	public void handleRequest(HttpServletRequest request, HttpServletResponse response) throws IOException {
		ServletExchange exchange = new ServletExchange(request, response);
		List<Demo.Replica> replicas = (this.demo != null && isFromLoopback(exchange)) ? this.demo.replicas()
				: List.of();
		String operation = request.getMethod() + " "
				+ request.getAttribute(HandlerMapping.PATH_WITHIN_HANDLER_MAPPING_ATTRIBUTE);
		Matcher action = MEMBER_ACTION.matcher(operation);
		boolean onMember = action.matches()
				&& replicas.stream().anyMatch((replica) -> action.group(2).equals(String.valueOf(replica.memberId())));
		if (this.demo == null || replicas.isEmpty()
				|| !(onMember || List.of("GET ", "POST load", "DELETE load").contains(operation))) {
			response.setStatus(HttpStatus.NOT_FOUND.value());
		}
		else if (operation.equals("GET ")) {
			exchange.sendJson(HttpStatus.OK.value(), new HttpHeaders(), Map.of("replicas",
					replicas.stream().map(DemoHandler::describe).toList(), "load", describe(this.demo.load())));
		}
		else if (!this.endpoint.isWritable()) {
			response.setHeader(HttpHeaders.ALLOW, "");
			exchange.sendMessage(HttpStatus.METHOD_NOT_ALLOWED,
					"The endpoint is read-only. Set 'management.endpoint.vr.access' to 'unrestricted'.");
		}
		else if (!this.authorization.permits(new RequestUser(request), operation.replace(" ", " demo/"))) {
			exchange.sendMessage(HttpStatus.FORBIDDEN, WriteAuthorization.REFUSAL);
		}
		else if (!onMember) {
			switchLoad(this.demo.load(), request.getMethod().equals("POST"), exchange);
		}
		else if (action.group(1).equals("crash")) {
			CompletableFuture<@Nullable Void> requestEnded = new CompletableFuture<>();
			request.setAttribute(CrashTrigger.ATTRIBUTE, requestEnded);
			respond(exchange, this.demo.crash(Integer.parseInt(action.group(2)), requestEnded),
					"Member " + action.group(2) + " is crashing.");
		}
		else {
			respond(exchange, this.demo.restart(Integer.parseInt(action.group(2))),
					"Member " + action.group(2) + " is restarting.");
		}
	}

	/**
	 * Return whether a request comes from a user of this machine. This excludes requests
	 * that a local proxy forwarded, and requests from a page whose host name merely
	 * resolves to this machine.
	 */
	static boolean isFromLoopback(ServletExchange exchange) {
		return LocalConnections.isFromThisMachine(exchange) && LOOPBACK.matcher(exchange.remoteAddress()).matches()
				&& LOOPBACK.matcher(exchange.received().getServerName()).matches() && !exchange.isForwarded();
	}

	private static void switchLoad(DemoLoad load, boolean on, ServletExchange exchange) throws IOException {
		if (on) {
			load.start();
		}
		else {
			load.stop();
		}
		exchange.sendJson(HttpStatus.OK.value(), new HttpHeaders(), describe(load));
	}

	private static void respond(ServletExchange exchange, @Nullable String refusal, String acceptance)
			throws IOException {
		exchange.sendMessage((refusal != null) ? HttpStatus.CONFLICT : HttpStatus.ACCEPTED,
				(refusal != null) ? refusal : acceptance);
	}

	private static Map<String, Object> describe(Demo.Replica replica) {
		Map<String, Object> described = new LinkedHashMap<>();
		described.put("memberId", replica.memberId());
		described.put("state", replica.state().name().toLowerCase(Locale.ROOT));
		if (replica.crashRefusal() != null) {
			described.put("crashRefusal", replica.crashRefusal());
		}
		return described;
	}

	private static Map<String, Object> describe(DemoLoad load) {
		Duration remaining = load.remaining();
		return Map.of("running", !remaining.isZero(), "remainingSeconds", (long) Math.ceil(remaining.toNanos() / 1e9));
	}

	/**
	 * Delays a demo crash until the request for it has ended, so that the application's
	 * filters, such as one that writes an audit log, can still use the replica.
	 */
	public static final class CrashTrigger implements ServletRequestListener {

		private static final String ATTRIBUTE = CrashTrigger.class.getName();

		@Override
		public void requestDestroyed(ServletRequestEvent event) {
			if (event.getServletRequest().getAttribute(ATTRIBUTE) instanceof CompletableFuture<?> requestEnded) {
				requestEnded.complete(null);
			}
		}

	}

}
