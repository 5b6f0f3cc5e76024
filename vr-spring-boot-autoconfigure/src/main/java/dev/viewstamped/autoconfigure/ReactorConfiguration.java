package dev.viewstamped.autoconfigure;

import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.template.ReactiveVrTemplate;
import dev.viewstamped.internal.template.ReactiveVrTemplate.ReactiveCaller;
import dev.viewstamped.internal.template.SpringSecurityReactiveCaller;
import dev.viewstamped.reactive.ReactiveVrOperations;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolderStrategy;

/**
 * Configures {@link ReactiveVrOperations}.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(Mono.class)
class ReactorConfiguration {

	@Bean
	@ConditionalOnMissingBean
	ReactiveVrOperations vrReactiveTemplate(ReplicaGroup group, ObjectProvider<ReactiveCaller> caller) {
		return new ReactiveVrTemplate(group.template(), caller.getIfAvailable(() -> ReactiveCaller.NONE));
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(SecurityContextHolder.class)
	static class SecurityConfiguration {

		@Bean
		ReactiveCaller vrReactiveCaller(ObjectProvider<SecurityContextHolderStrategy> strategies) {
			SecurityContextHolderStrategy strategy = strategies.getIfUnique();
			return new SpringSecurityReactiveCaller(
					(strategy != null) ? () -> strategy : SecurityContextHolder::getContextHolderStrategy);
		}

	}

}
