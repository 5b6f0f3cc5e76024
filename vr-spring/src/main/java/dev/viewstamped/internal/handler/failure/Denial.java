package dev.viewstamped.internal.handler.failure;

import dev.viewstamped.internal.spi.Causes;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

/**
 * The way in which Spring Security denied a call. Sent by ordinal.
 */
public enum Denial {

	/** The call was not denied. */
	NONE,

	/** The caller lacks an authority. */
	ACCESS,

	/** The caller is not authenticated. */
	AUTHENTICATION;

	static final boolean SECURITY_PRESENT = ClassUtils
		.isPresent("org.springframework.security.access.AccessDeniedException", Denial.class.getClassLoader());

	/**
	 * Return the denial that an exception or one of its causes reports.
	 */
	public static Denial of(Throwable failure) {
		Denial denial = SECURITY_PRESENT ? Causes.first(failure, SecurityErrors::denialOf) : null;
		return (denial != null) ? denial : NONE;
	}

	/**
	 * Create an exception that Spring Security answers in the same way as the original.
	 * @return the exception, or {@code null} if there is no denial or Spring Security is
	 * absent
	 */
	@Nullable RuntimeException toException(String message) {
		return (SECURITY_PRESENT && this != NONE) ? SecurityErrors.exceptionOf(this, message) : null;
	}

}
