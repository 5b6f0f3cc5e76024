package dev.viewstamped.internal.boot.web;

import jakarta.servlet.ServletRequestEvent;
import jakarta.servlet.ServletRequestListener;

import org.springframework.web.context.request.RequestContextHolder;

/**
 * Recognizes the web server's request threads. Spring binds a request to its thread only
 * after Spring Session's filter, which loads and saves sessions.
 */
public final class RequestThreadMarker implements ServletRequestListener {

	private final ThreadLocal<Boolean> serving = new ThreadLocal<>();

	@Override
	public void requestInitialized(ServletRequestEvent event) {
		this.serving.set(true);
	}

	@Override
	public void requestDestroyed(ServletRequestEvent event) {
		this.serving.remove();
	}

	public boolean isRequestThread() {
		return this.serving.get() != null || RequestContextHolder.getRequestAttributes() != null;
	}

}
