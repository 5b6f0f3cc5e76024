package dev.viewstamped.internal.handler.failure;

import dev.viewstamped.Command;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.internal.handler.execution.ServiceGroup;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.http.HttpStatus;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.mvc.annotation.ResponseStatusExceptionResolver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * Tests for {@link HttpError}, which determines the response when a controller lets a
 * command failure propagate.
 */
@SuppressWarnings("serial")
class HttpErrorTests {

	private final ServiceGroup group = new ServiceGroup((state) -> new Stock());

	@ParameterizedTest
	@CsvSource(textBlock = """
			annotated | sold-out        | only 3 left | 409 | only 3 left
			wrapped   | illegal-state   | outer       | 409 | outer
			reason    | gone            | no such day | 410 | no such day
			status    | response-status | no tea      | 404 | no tea
			plain     | illegal-state   | no          | 200 |
			""", delimiter = '|')
	void commandFailureMapsToStatusOfHandlerException(String kind, String code, String message, int status,
			String reason) {
		CommandFailedException failure = catchThrowableOfType(CommandFailedException.class,
				() -> this.group.execute(new Order(kind)));
		assertThat(failure.getCode()).isEqualTo(code);
		assertThat(failure).hasMessageEndingWith(message);
		MockHttpServletResponse response = new MockHttpServletResponse();
		new ResponseStatusExceptionResolver().resolveException(new MockHttpServletRequest(), response, null, failure);
		assertThat(response.getStatus()).isEqualTo(status);
		assertThat(response.getErrorMessage()).isEqualTo(reason);
	}

	record Order(String kind) implements Command<String> {

	}

	static class Stock {

		@ReplicatedCommand
		String order(Order command) {
			throw switch (command.kind()) {
				case "annotated" -> new SoldOutException("only 3 left");
				case "wrapped" -> new IllegalStateException("outer", new SoldOutException("only 3 left"));
				case "reason" -> new GoneException();
				case "status" -> new ResponseStatusException(HttpStatus.NOT_FOUND, "no tea");
				default -> new IllegalStateException("no");
			};
		}

	}

	@ResponseStatus(HttpStatus.CONFLICT)
	static class SoldOutException extends RuntimeException {

		SoldOutException(String message) {
			super(message);
		}

	}

	@ResponseStatus(code = HttpStatus.GONE, reason = "no such day")
	static class GoneException extends RuntimeException {

	}

}
