package dev.viewstamped.session.autoconfigure;

import java.util.List;

import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.internal.feature.login.LocalLoginStores;
import dev.viewstamped.internal.spi.GroupContext;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.server.SecurityWebFilterChain;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for a warning about Spring
 * Security's in-memory stores, which do not work with several instances.
 */
@AutoConfiguration(after = VrAutoConfiguration.class)
@ConditionalOnClass(name = "org.springframework.security.web.server.SecurityWebFilterChain")
@ConditionalOnBean(GroupContext.class)
public final class VrLoginStoresAutoConfiguration {

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = Type.SERVLET)
	static class ServletConfiguration {

		@Bean
		SmartInitializingSingleton vrLocalLoginStoresWarning(ApplicationContext context, GroupContext group,
				ObjectProvider<SecurityFilterChain> chains) {
			return () -> LocalLoginStores.report(context, group.isOnlyReplica() ? List.of()
					: chains.stream().flatMap((chain) -> chain.getFilters().stream()).toList(), false);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = Type.REACTIVE)
	static class ReactiveConfiguration {

		@Bean
		SmartInitializingSingleton vrLocalLoginStoresWarning(ApplicationContext context, GroupContext group,
				ObjectProvider<SecurityWebFilterChain> chains) {
			return () -> LocalLoginStores.report(context, group.isOnlyReplica() ? List.of()
					: chains.stream().flatMap((chain) -> chain.getWebFilters().toStream()).toList(), true);
		}

	}

}
