package dev.viewstamped.internal.embedded;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.SpringBootExceptionReporter;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Suppresses the duplicate startup failure report of an additional embedded replica,
 * since the first replica fails with the same exception and reports it.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
class SilentSiblingFailure implements SpringBootExceptionReporter {

	private final @Nullable ConfigurableApplicationContext context;

	SilentSiblingFailure(@Nullable ConfigurableApplicationContext context) {
		this.context = context;
	}

	@Override
	public boolean reportException(Throwable failure) {
		return this.context != null && EmbeddedMember.isSibling(this.context.getEnvironment());
	}

}
