package dev.viewstamped.internal.handler.failure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import jakarta.validation.ConstraintViolation;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.ElementKind;
import jakarta.validation.Path;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpStatusCode;
import org.springframework.util.ClassUtils;
import org.springframework.web.ErrorResponse;

/**
 * The constraints that the arguments of a call violate, in the form for a problem detail.
 * The rejected values are left out.
 *
 * @param list the violations, ordered by path
 */
public record Violations(List<Violation> list) {

	private static final boolean VALIDATION_PRESENT = ClassUtils.isPresent("jakarta.validation.Validator",
			Violations.class.getClassLoader());

	/**
	 * Return the violations that an exception reports.
	 * @return the violations, or {@code null} if the exception is of another kind, or is
	 * about a return value
	 */
	static @Nullable Violations of(Throwable failure) {
		return VALIDATION_PRESENT ? BeanValidation.of(failure) : null;
	}

	/**
	 * Return the violations that made this library reject a call before sending it.
	 * @return the violations, or {@code null} if the exception has another source
	 */
	public static @Nullable Violations ofCall(Throwable failure) {
		return (VALIDATION_PRESENT && BeanValidation.isInvalidCall(failure)) ? of(failure) : null;
	}

	/**
	 * Convert the violations to a response. Requires Spring's web support.
	 * @param failure the exception that reported them
	 */
	public ErrorResponse toResponse(Throwable failure) {
		return ErrorResponse.builder(failure, HttpStatusCode.valueOf(400), "The request is not valid.")
			.property("code", "invalid-arguments")
			.property("violations", this.list)
			.build();
	}

	/**
	 * One violated constraint.
	 *
	 * @param path the path from the parameter or the record, such as
	 * {@code order.seats[0]}
	 * @param message the interpolated message
	 */
	public record Violation(String path, String message) {
	}

	/**
	 * Isolates the references to Bean Validation, which is an optional dependency.
	 */
	private static final class BeanValidation {

		static boolean isInvalidCall(Throwable failure) {
			return failure instanceof InvalidCallException;
		}

		static @Nullable Violations of(Throwable failure) {
			if (!(failure instanceof ConstraintViolationException ex) || ex.getConstraintViolations() == null) {
				return null;
			}
			List<Violation> list = new ArrayList<>();
			for (ConstraintViolation<?> violation : ex.getConstraintViolations()) {
				String path = violation.getPropertyPath().toString();
				for (Path.Node node : violation.getPropertyPath()) {
					if (node.getKind() == ElementKind.RETURN_VALUE) {
						return null;
					}
					if (node.getKind() == ElementKind.METHOD) {
						path = path.substring(path.indexOf('.') + 1);
					}
				}
				// Strip path nodes such as <list element>, which confuse HTTP clients
				list.add(new Violation(path.replaceAll("\\.?<[a-z -]+>", ""), violation.getMessage()));
			}
			list.sort(Comparator.comparing(Violation::path).thenComparing(Violation::message));
			return new Violations(List.copyOf(list));
		}

	}

}
