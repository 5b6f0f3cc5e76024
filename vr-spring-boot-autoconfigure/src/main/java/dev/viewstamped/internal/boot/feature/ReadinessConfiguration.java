package dev.viewstamped.internal.boot.feature;

import dev.viewstamped.internal.boot.context.EligibilityReporter;
import dev.viewstamped.internal.boot.context.GroupReadyPublisher;
import dev.viewstamped.internal.boot.context.KeepAlive;
import dev.viewstamped.internal.group.BuiltInFeature;

import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnNotWebApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;

/**
 * Configuration of the extensions that tell the group when the application is ready, and
 * tell the application when the group is ready.
 */
@Configuration(proxyBeanMethods = false)
public final class ReadinessConfiguration {

	@Bean
	@Order(90)
	BuiltInFeature vrEligibilityExtension(ApplicationContext context) {
		return (group) -> group.isWitness() ? null
				: new EligibilityReporter(group.hasReplica() ? group.replica() : null, group.threads(), context);
	}

	/** It starts first and stops last, so that the JVM outlasts the group's own stop. */
	@Bean
	@Order(0)
	@ConditionalOnNotWebApplication
	@ConditionalOnBooleanProperty(name = "spring.main.keep-alive", matchIfMissing = true)
	BuiltInFeature vrKeepAliveExtension() {
		return KeepAlive::new;
	}

	@Bean
	@Order(100)
	BuiltInFeature vrGroupReadyExtension(ApplicationContext context) {
		return (group) -> group.isWitness() ? null : new GroupReadyPublisher(group, context);
	}

}
