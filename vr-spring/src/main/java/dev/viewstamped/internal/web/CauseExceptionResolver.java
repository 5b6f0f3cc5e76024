package dev.viewstamped.internal.web;

import java.util.List;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.internal.handler.failure.RemoteStatusException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.annotation.ResponseStatusExceptionResolver;

/**
 * Resolves a {@link CommandFailedException} as if the controller had thrown its cause.
 * Otherwise the response would have the cause's status, but not its problem detail:
 * Spring MVC selects {@code ResponseEntityExceptionHandler} by the type of the cause, but
 * passes it the outer exception, which it does not recognize.
 */
public final class CauseExceptionResolver implements HandlerExceptionResolver {

	private final List<HandlerExceptionResolver> resolvers;

	private final ProblemExceptionResolver problems;

	private CauseExceptionResolver(List<HandlerExceptionResolver> resolvers, ProblemExceptionResolver problems) {
		this.resolvers = resolvers;
		this.problems = problems;
	}

	/**
	 * Insert this resolver between the application's {@code @ExceptionHandler} methods
	 * and Spring MVC's {@code ResponseStatusExceptionResolver}.
	 * @param problems writes the response if the handler's exception has reached this
	 * process only as a status and a problem detail, not as its original class
	 */
	public static void addTo(List<HandlerExceptionResolver> resolvers, ProblemExceptionResolver problems) {
		int index = 0;
		while (index < resolvers.size() && !(resolvers.get(index) instanceof ResponseStatusExceptionResolver)) {
			index++;
		}
		resolvers.add(index, new CauseExceptionResolver(List.copyOf(resolvers), problems));
	}

	@Override
	public @Nullable ModelAndView resolveException(HttpServletRequest request, HttpServletResponse response,
			@Nullable Object handler, Exception ex) {
		if (!(ErrorResponses.unwrap(ex) instanceof CommandFailedException failure)
				|| !(failure.getCause() instanceof Exception cause)) {
			return null;
		}
		if (cause instanceof RemoteStatusException remote) {
			return remote.hasProblem() ? this.problems.resolveException(request, response, handler, ex) : null;
		}
		for (HandlerExceptionResolver resolver : this.resolvers) {
			ModelAndView resolved = resolver.resolveException(request, response, handler, cause);
			if (resolved != null) {
				return resolved;
			}
		}
		return null;
	}

}
