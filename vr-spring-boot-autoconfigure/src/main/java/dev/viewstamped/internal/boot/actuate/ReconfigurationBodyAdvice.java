package dev.viewstamped.internal.boot.actuate;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import org.springframework.core.MethodParameter;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpInputMessage;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.mvc.method.annotation.RequestBodyAdviceAdapter;

/**
 * Lets {@link ActionBody} rewrite the JSON body of a reconfiguration or recovery request
 * before Spring MVC reads it.
 */
@ControllerAdvice
@Order(Ordered.HIGHEST_PRECEDENCE)
public class ReconfigurationBodyAdvice extends RequestBodyAdviceAdapter {

	private static final String ENDPOINT_PACKAGE = "org.springframework.boot.webmvc.actuate.endpoint.";

	@Override
	public boolean supports(MethodParameter methodParameter, Type targetType,
			Class<? extends HttpMessageConverter<?>> converterType) {
		return methodParameter.getContainingClass().getName().startsWith(ENDPOINT_PACKAGE) && currentBody() != null;
	}

	private static @Nullable ActionBody currentBody() {
		RequestAttributes request = RequestContextHolder.getRequestAttributes();
		return (request != null && request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE,
				RequestAttributes.SCOPE_REQUEST) instanceof Map<?, ?> variables)
						? ActionBody.of(String.valueOf(variables.get("action"))) : null;
	}

	@Override
	public HttpInputMessage beforeBodyRead(HttpInputMessage inputMessage, MethodParameter parameter, Type targetType,
			Class<? extends HttpMessageConverter<?>> converterType) throws IOException {
		byte[] body = Objects.requireNonNull(currentBody())
			.convert(inputMessage.getBody().readNBytes(ActionBody.MAX_BYTES + 1));
		return new Replaced(inputMessage.getHeaders(), new ByteArrayInputStream(body));
	}

	@ExceptionHandler
	ResponseEntity<byte[]> refuse(ActionBody.RefusedException ex) {
		return ResponseEntity.status(ex.status()).contentType(MediaType.APPLICATION_JSON).body(ex.toJson());
	}

	private record Replaced(HttpHeaders headers, InputStream body) implements HttpInputMessage {

		@Override
		public HttpHeaders getHeaders() {
			return this.headers;
		}

		@Override
		public InputStream getBody() {
			return this.body;
		}

	}

}
