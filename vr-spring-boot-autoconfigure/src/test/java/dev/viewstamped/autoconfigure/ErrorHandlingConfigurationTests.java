package dev.viewstamped.autoconfigure;

import java.io.IOException;
import java.util.List;
import java.util.Map;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.handler.HandlerKind;
import dev.viewstamped.internal.handler.context.CallScope;
import dev.viewstamped.internal.handler.context.CallTracer;
import dev.viewstamped.internal.proxy.ServiceProxyFactoryBean;
import dev.viewstamped.internal.spi.web.SessionFailures;
import dev.viewstamped.internal.web.ProblemExceptionResolver;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.constraints.Positive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.web.servlet.HandlerExceptionResolver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link ErrorHandlingConfiguration}. See also the tests of the guide.
 */
@ExtendWith(OutputCaptureExtension.class)
@SuppressWarnings("NullAway")
class ErrorHandlingConfigurationTests {

	private static final String TRACE_ID = "4bf92f3577b34da6";

	private final WebApplicationContextRunner runner = new WebApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class));

	@Test
	void traceIdIsInTheLogTheMessageAndTheProblemDetail(CapturedOutput output) {
		this.runner.withBean(Stock.class).run((context) -> {
			context.getBean(ReplicaGroup.class).service().propagation().configure(null, List.of(), new FixedTracer());
			CommandFailedException failure = catchThrowableOfType(CommandFailedException.class,
					() -> context.getBean(Stock.class).take(0));
			assertThat(failure).hasMessageContaining("(code arithmetic, trace ID " + TRACE_ID + ")");
			assertThat(output.getAll()).containsPattern("The command 'stock.take' failed in .*trace ID " + TRACE_ID);
			MockHttpServletResponse response = new MockHttpServletResponse();
			context.getBean(HandlerExceptionResolver.class)
				.resolveException(new MockHttpServletRequest(), response, null, failure);
			assertThat(response.getContentAsString()).contains("\"traceId\":\"" + TRACE_ID + "\"");
		});
	}

	@Test
	void proxyOfAnInterfaceValidatesAndThrowsWhatItDeclares() {
		this.runner.withBean(Stock.class).run((context) -> {
			RemoteStock stock = new ServiceProxyFactoryBean<>(RemoteStock.class, context.getBean(ReplicaGroup.class))
				.getObject();
			assertThatExceptionOfType(ConstraintViolationException.class).isThrownBy(() -> stock.take(0))
				.withMessageStartingWith("take.count: ");
			assertThatExceptionOfType(IOException.class).isThrownBy(() -> stock.take(2)).withMessage("jammed");
		});
	}

	@Test
	void failureOfTheSessionIsLeftToItsFilter() {
		VrException failure = new ReplicaUnavailableException("no quorum");
		MockHttpServletRequest request = new MockHttpServletRequest();
		SessionFailures failures = mock(SessionFailures.class);
		given(failures.findGroupFailure(failure)).willReturn(failure);
		request.setAttribute(SessionFailures.ATTRIBUTE, failures);
		assertThat(new ProblemExceptionResolver(() -> null).resolveException(request, new MockHttpServletResponse(),
				null, failure))
			.isNull();
	}

	@Test
	void constraintThatOnlyTheImplementationHasFailsTheStart() {
		this.runner.withBean(StricterStock.class)
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("The constraints of "));
	}

	static class Stock {

		@ReplicatedCommand("stock.take")
		int take(int count) throws Exception {
			if (count == 2) {
				throw new IOException("jammed");
			}
			return 1 / count;
		}

	}

	interface RemoteStock {

		@ReplicatedCommand("stock.take")
		int take(@Positive int count) throws IOException;

	}

	interface LenientStock {

		@ReplicatedCommand("stock.take")
		void take(int count);

	}

	static class StricterStock implements LenientStock {

		@Override
		public void take(@Positive int count) {
		}

	}

	private static final class FixedTracer implements CallTracer {

		@Override
		public CallScope send(HandlerKind kind, String name, Map<String, String> trace) {
			return CallScope.NONE;
		}

		@Override
		public CallScope receive(HandlerKind kind, String name, Map<String, String> trace) {
			return CallScope.NONE;
		}

		@Override
		public CallScope follow(String kind, String name, String cause) {
			return CallScope.NONE;
		}

		@Override
		public String currentSpan() {
			return null;
		}

		@Override
		public String currentTraceId() {
			return TRACE_ID;
		}

	}

}
