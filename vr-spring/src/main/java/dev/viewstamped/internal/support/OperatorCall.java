package dev.viewstamped.internal.support;

import java.util.List;

import dev.viewstamped.CallerPrincipal;
import org.jspecify.annotations.Nullable;

/**
 * A call of the library that is sent with an operator as its principal. The library's
 * other calls have none.
 */
public interface OperatorCall {

	/**
	 * Return the name of the operator, or {@code null} if the request had no user.
	 */
	@Nullable String operator();

	default CallerPrincipal principal() {
		String name = operator();
		return (name != null) ? new CallerPrincipal(CallerPrincipal.Kind.FULL, name, List.of()) : CallerPrincipal.NONE;
	}

}
