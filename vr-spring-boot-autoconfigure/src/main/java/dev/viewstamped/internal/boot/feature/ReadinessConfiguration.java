package dev.viewstamped.internal.boot.feature;

import dev.viewstamped.internal.boot.context.EligibilityReporter;
import dev.viewstamped.internal.boot.context.GroupReadyPublisher;
import dev.viewstamped.internal.group.BuiltInFeature;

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

	@Bean
	@Order(100)
	BuiltInFeature vrGroupReadyExtension(ApplicationContext context) {
		return (group) -> group.isWitness() ? null : new GroupReadyPublisher(group, context);
	}

}
