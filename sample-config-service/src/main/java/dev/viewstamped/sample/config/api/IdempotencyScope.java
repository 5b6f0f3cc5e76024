package dev.viewstamped.sample.config.api;

import java.util.Map;

import dev.viewstamped.CallInterceptor;
import dev.viewstamped.sample.config.store.ApplyChanges;

import org.springframework.stereotype.Component;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * Lets a caller use one {@code Idempotency-Key} for a {@code PUT}, a {@code DELETE} and a
 * {@code POST}, although all three send the same command.
 */
@Component
class IdempotencyScope implements CallInterceptor {

	@Override
	public void addHeaders(Map<String, String> headers) {
		if (RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes attributes) {
			headers.put(ApplyChanges.SCOPE_HEADER, attributes.getRequest().getMethod());
		}
	}

}
