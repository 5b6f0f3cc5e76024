package dev.viewstamped.sample.config.web;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ErrorReportValve;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;

/**
 * Renders errors as problem details when Tomcat rejects a request before it reaches the
 * application, for example because of a malformed path.
 */
class ProblemReportValve extends ErrorReportValve {

	/**
	 * Matches characters that need no escaping in a JSON string.
	 */
	private static final Pattern PLAIN = Pattern.compile("[\\x21\\x23-\\x5b\\x5d-\\x7e]+");

	private final ObjectProvider<VrHeaders> headers;

	/**
	 * Create a new valve.
	 * @param headers provides the header writer, which is resolved on the first error
	 * because the server is created before the replica
	 */
	ProblemReportValve(ObjectProvider<VrHeaders> headers) {
		this.headers = headers;
	}

	@Override
	protected void report(Request request, Response response, Throwable throwable) {
		HttpStatus status = HttpStatus.resolve(response.getStatus());
		if (status == null || !status.isError() || response.getContentWritten() > 0 || !response.setErrorReported()) {
			return;
		}
		this.headers.ifAvailable((available) -> available.writeInitial(request, response));
		response.setContentType(MediaType.APPLICATION_PROBLEM_JSON_VALUE);
		response.setCharacterEncoding(StandardCharsets.UTF_8);
		try {
			Writer writer = response.getReporter();
			if (writer != null) {
				writer.write(problem(status, request.getRequestURI()));
				response.finishResponse();
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static String problem(HttpStatus status, String path) {
		String instance = (path != null && PLAIN.matcher(path).matches()) ? path : "/";
		return """
				{"type":"about:blank","title":"%s","status":%s,"detail":"The server cannot take this request: its \
				method, path or headers are not valid","instance":"%s","retryable":false}"""
			.formatted(status.getReasonPhrase(), status.value(), instance);
	}

}
