package dev.viewstamped.internal.handler.failure;

import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import dev.viewstamped.internal.spi.Causes;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ProblemDetail;
import org.springframework.util.Assert;
import org.springframework.web.ErrorResponse;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.server.ResponseStatusException;

/**
 * Sends the status, headers and problem detail of Spring's web exceptions. Loaded only if
 * Spring's web support is present.
 */
final class WebErrors {

	private static final FieldCodec STATUS = FieldCodec.via(HttpStatusCode.class, Integer.class, HttpStatusCode::value,
			HttpStatusCode::valueOf);

	private static final FieldCodec HEADERS = FieldCodec.via(HttpHeaders.class, Headers.class, Headers::of,
			Headers::toHttpHeaders);

	private static final FieldCodec PROBLEM = FieldCodec.via(ProblemDetail.class, Body.class, Body::of,
			Body::toProblemDetail);

	private static final FieldCodec RESPONSE = FieldCodec.via(ErrorResponse.class, Response.class, Response::of,
			Response::toException);

	private WebErrors() {
	}

	static @Nullable FieldCodec codecOf(Class<?> type) {
		if (type == HttpStatusCode.class) {
			return STATUS;
		}
		return (type == HttpHeaders.class) ? HEADERS : (type == ProblemDetail.class) ? PROBLEM : null;
	}

	/**
	 * Return the status of an exception, regardless of its causes.
	 */
	static @Nullable HttpError errorOf(Throwable failure) {
		if (failure instanceof ResponseStatusException exception) {
			return new HttpError(exception.getStatusCode().value(),
					Objects.requireNonNullElse(exception.getReason(), ""));
		}
		if (failure instanceof ErrorResponse response) {
			return new HttpError(response.getStatusCode().value(), "");
		}
		ResponseStatus annotation = AnnotatedElementUtils.findMergedAnnotation(failure.getClass(),
				ResponseStatus.class);
		return (annotation != null)
				? new HttpError(annotation.code().value(), (failure.getMessage() == null) ? annotation.reason() : "")
				: null;
	}

	/**
	 * Check that a rebuilt exception can be turned into a response.
	 */
	static void checkComplete(Exception exception) {
		if (exception instanceof ErrorResponse response) {
			Assert.noNullElements(new Object[] { response.getStatusCode(), response.getHeaders(), response.getBody() },
					"The status, the headers or the problem detail are missing");
		}
	}

	/**
	 * Serialize the response that an exception describes.
	 * @return the JSON, or {@code null} if the exception has no problem detail
	 */
	static byte @Nullable [] writeResponse(Throwable failure) {
		Violations violations = Violations.of(failure);
		Object response = (violations != null) ? violations.toResponse(failure)
				: Causes.first(failure, (each) -> (errorOf(each) != null) ? each : null);
		return (response instanceof ErrorResponse) ? RESPONSE.writer().apply(response) : null;
	}

	static RuntimeException standIn(byte[] response) {
		return (RuntimeException) Objects.requireNonNull(RESPONSE.reader().apply(response));
	}

	static RuntimeException standIn(int status, String reason) {
		return new RemoteStatusException(HttpStatusCode.valueOf(status), reason);
	}

	static boolean isStandIn(Throwable exception) {
		return exception instanceof RemoteStatusException;
	}

	private record Response(int status, Headers headers, Body body) {

		static Response of(ErrorResponse response) {
			return new Response(response.getStatusCode().value(), Headers.of(response.getHeaders()),
					Body.of(response.getBody()));
		}

		ErrorResponse toException() {
			return new RemoteStatusException(HttpStatusCode.valueOf(this.status), this.headers.toHttpHeaders(),
					this.body.toProblemDetail());
		}

	}

	private record Headers(Map<String, List<String>> values) {

		static Headers of(HttpHeaders headers) {
			Map<String, List<String>> values = new LinkedHashMap<>();
			headers.forEach(values::put);
			return new Headers(values);
		}

		HttpHeaders toHttpHeaders() {
			HttpHeaders headers = new HttpHeaders();
			this.values.forEach(headers::put);
			return headers;
		}

	}

	private record Body(@Nullable URI type, @Nullable String title, int status, @Nullable String detail,
			@Nullable URI instance, Map<String, @Nullable Object> properties) {

		/**
		 * Copy a problem detail. The extra fields of a subclass become properties.
		 */
		static Body of(ProblemDetail problem) {
			Map<String, @Nullable Object> properties = new LinkedHashMap<>();
			if (problem.getClass() != ProblemDetail.class) {
				properties.putAll(JsonMapper.shared().convertValue(problem, new TypeReference<Map<String, Object>>() {
				}));
				List.of("type", "title", "status", "detail", "instance", "properties").forEach(properties::remove);
			}
			if (problem.getProperties() != null) {
				properties.putAll(problem.getProperties());
			}
			return new Body(problem.getType(), problem.getTitle(), problem.getStatus(), problem.getDetail(),
					problem.getInstance(), properties);
		}

		ProblemDetail toProblemDetail() {
			ProblemDetail problem = ProblemDetail.forStatus(this.status);
			problem.setType(this.type);
			if (!Objects.equals(this.title, problem.getTitle())) {
				problem.setTitle(this.title);
			}
			problem.setDetail(this.detail);
			problem.setInstance(this.instance);
			this.properties.forEach(problem::setProperty);
			return problem;
		}

	}

}
