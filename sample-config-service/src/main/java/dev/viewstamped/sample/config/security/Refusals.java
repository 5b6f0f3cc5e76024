package dev.viewstamped.sample.config.security;

import dev.viewstamped.sample.config.web.ApiException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.http.HttpStatus;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.web.access.AccessDeniedHandler;
import org.springframework.security.web.csrf.CsrfException;
import org.springframework.security.web.firewall.RequestRejectedException;
import org.springframework.security.web.firewall.RequestRejectedHandler;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.HandlerExceptionResolver;

/**
 * Renders the refusals of the security filters as problem details, like all other errors.
 */
@Component
@ConditionalOnWebApplication
class Refusals implements AccessDeniedHandler, RequestRejectedHandler {

	private final HandlerExceptionResolver exceptions;

	Refusals(@Qualifier("handlerExceptionResolver") HandlerExceptionResolver exceptions) {
		this.exceptions = exceptions;
	}

	void send(HttpStatus status, String detail, HttpServletRequest request, HttpServletResponse response) {
		response.setStatus(status.value());
		this.exceptions.resolveException(request, response, null, ApiException.of(status, detail));
	}

	@Override
	public void handle(HttpServletRequest request, HttpServletResponse response, AccessDeniedException ex) {
		send(HttpStatus.FORBIDDEN,
				(ex instanceof CsrfException) ? "The CSRF token is missing or not valid. Reload the page"
						: "This request requires the role '" + Role.OPERATOR_OF_ALL + "'",
				request, response);
	}

	@Override
	public void handle(HttpServletRequest request, HttpServletResponse response, RequestRejectedException ex) {
		send(HttpStatus.BAD_REQUEST, "The method, the path or a header of the request is not allowed", request,
				response);
	}

}
