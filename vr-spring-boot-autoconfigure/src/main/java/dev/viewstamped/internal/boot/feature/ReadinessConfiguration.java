package dev.viewstamped.internal.boot.feature;

import dev.viewstamped.internal.boot.context.EligibilityReporter;
import dev.viewstamped.internal.boot.context.GroupReadyPublisher;
import dev.viewstamped.internal.group.BuiltInFeature;

import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;

/**
 * Configuration of the signals between the application and its group that each is ready.
 */
@Configuration(proxyBeanMethods = false)
public final class ReadinessConfiguration {

	@Bean
	@Order(90)
	BuiltInFeature vrEligibilityExtension(ApplicationContext context) {
		return (group) -> group.isWitness() ? null
				: new EligibilityReporter(group.hasReplica() ? group.replica() : null, group.threads(), context);
	}

	@Bean
	@Order(100)
	BuiltInFeature vrGroupReadyExtension(ApplicationContext context) {
		return (group) -> group.isWitness() ? null : new GroupReadyPublisher(group, context);
	}

}
