package dev.viewstamped.sample.config.watch;

import java.io.IOException;
import java.util.Objects;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.apache.coyote.ActionCode;

/**
 * Lets a stream close its connection without sending what is buffered. The Servlet API
 * has no way to do that: a completed request stays in progress until the client has read
 * the rest of the response, and a graceful shutdown waits for it.
 */
class AbortValve extends ValveBase {

	private static final String ATTRIBUTE = AbortValve.class.getName();

	AbortValve() {
		super(true);
	}

	@Override
	public void invoke(Request request, Response response) throws IOException, ServletException {
		Runnable abort = () -> response.getCoyoteResponse()
			.action(ActionCode.CLOSE_NOW, new IOException("The client has stopped reading"));
		request.setAttribute(ATTRIBUTE, abort);
		getNext().invoke(request, response);
	}

	/**
	 * Return the action that closes the connection of a request. It must not be run after
	 * the request has completed.
	 */
	static Runnable abortOf(HttpServletRequest request) {
		return (Runnable) Objects.requireNonNull(request.getAttribute(ATTRIBUTE));
	}

}
