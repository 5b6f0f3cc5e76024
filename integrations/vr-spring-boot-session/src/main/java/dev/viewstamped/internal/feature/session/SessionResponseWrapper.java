package dev.viewstamped.internal.feature.session;

import java.util.function.BooleanSupplier;

import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;

/**
 * Response wrapper that suppresses a content length of zero if the request uses a
 * session. Tomcat commits such a response early without Spring Session noticing, so the
 * session would be saved too late and its cookie would never be sent.
 */
final class SessionResponseWrapper extends HttpServletResponseWrapper {

	private static final long UNKNOWN_LENGTH = -1;

	private final BooleanSupplier sessionUsed;

	SessionResponseWrapper(HttpServletResponse response, BooleanSupplier sessionUsed) {
		super(response);
		this.sessionUsed = sessionUsed;
	}

	@Override
	public void setContentLength(int length) {
		setContentLengthLong(length);
	}

	@Override
	public void setContentLengthLong(long length) {
		super.setContentLengthLong((length == 0 && this.sessionUsed.getAsBoolean()) ? UNKNOWN_LENGTH : length);
	}

	@Override
	public void setHeader(String name, @Nullable String value) {
		setUnlessZeroLength(name, value, () -> super.setHeader(name, value));
	}

	@Override
	public void addHeader(String name, @Nullable String value) {
		setUnlessZeroLength(name, value, () -> super.addHeader(name, value));
	}

	@Override
	public void setIntHeader(String name, int value) {
		setHeader(name, Integer.toString(value));
	}

	@Override
	public void addIntHeader(String name, int value) {
		addHeader(name, Integer.toString(value));
	}

	private void setUnlessZeroLength(String name, @Nullable String value, Runnable setter) {
		if ("0".equals(value) && HttpHeaders.CONTENT_LENGTH.equalsIgnoreCase(name)) {
			setContentLengthLong(0);
		}
		else {
			setter.run();
		}
	}

}
