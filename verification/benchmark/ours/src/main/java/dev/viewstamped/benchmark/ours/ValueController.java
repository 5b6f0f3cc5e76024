package dev.viewstamped.benchmark.ours;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

import dev.viewstamped.CommandResult;
import dev.viewstamped.VrOperations;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/**
 * Exposes the store over REST in three controller styles.
 */
@RestController
class ValueController {

	private static final Log logger = LogFactory.getLog(ValueController.class);

	private final VrOperations operations;

	ValueController(VrOperations operations) {
		this.operations = operations;
	}

	/**
	 * Write the response directly. Returning a future would make Spring MVC dispatch the
	 * request a second time, through the filters and through MVC.
	 */
	@PutMapping("/values/{key}")
	void put(@PathVariable String key, @RequestBody String value, HttpServletRequest request,
			HttpServletResponse response) {
		CompletableFuture<Long> previous = putLater(key, value);
		AsyncContext exchange = request.startAsync(request, response);
		// The future has its own timeout
		exchange.setTimeout(0);
		previous.whenComplete((number, failure) -> {
			try {
				answer(response, number, failure);
			}
			finally {
				exchange.complete();
			}
		});
	}

	@PutMapping("/values-future/{key}")
	CompletableFuture<String> putFuture(@PathVariable String key, @RequestBody String value) {
		return putLater(key, value).thenApply((number) -> Long.toString(number));
	}

	@PutMapping("/values-blocking/{key}")
	String putBlocking(@PathVariable String key, @RequestBody String value) {
		return Long.toString(this.operations.execute(new Put(key, value)));
	}

	private CompletableFuture<Long> putLater(String key, String value) {
		return this.operations.submit(new Put(key, value)).thenApply(CommandResult::value);
	}

	private static void answer(HttpServletResponse response, @Nullable Long number, @Nullable Throwable failure) {
		try {
			if (number == null) {
				response.sendError(HttpServletResponse.SC_SERVICE_UNAVAILABLE, String.valueOf(failure));
				return;
			}
			byte[] body = Long.toString(number).getBytes(StandardCharsets.ISO_8859_1);
			response.setContentType(MediaType.TEXT_PLAIN_VALUE);
			response.setContentLength(body.length);
			response.getOutputStream().write(body);
		}
		catch (IOException ex) {
			// The client disconnected and records the error itself
			logger.debug("Failed to write a response", ex);
		}
	}

}
