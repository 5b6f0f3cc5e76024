package dev.viewstamped.sample.config.security;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.VrOperations;
import dev.viewstamped.sample.config.store.FullState;
import jakarta.servlet.Filter;

import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.web.DefaultSecurityFilterChain;
import org.springframework.security.web.FilterChainProxy;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.authentication.AnonymousAuthenticationFilter;
import org.springframework.security.web.util.matcher.AnyRequestMatcher;

/**
 * Configures Spring Security for a service without users, where every caller is an
 * operator. The few filters are assembled directly, because {@code HttpSecurity} would
 * noticeably delay the start of each replica.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnWebApplication
@Conditional(AccessMode.WithoutUsers.class)
class OpenAccessConfiguration {

	@Bean
	SecurityFilterChain openAccess(Environment environment, Refusals refusals, VrOperations operations,
			FullState fullState, Permissions permissions) {
		List<Filter> filters = new ArrayList<>();
		filters.add(new SecurityHeaders());
		if (AccessMode.of(environment) == AccessMode.LOCAL) {
			filters.add(new LocalHostFilter(new Placement(environment).hosts(), refusals));
		}
		filters.add(new CrossSiteFilter(refusals));
		filters.add(new AnonymousAuthenticationFilter("open-access", "anonymous",
				AuthorityUtils.createAuthorityList(Role.OPERATOR_OF_ALL)));
		filters.add(new OperatorAuditFilter(operations, fullState, permissions));
		return new DefaultSecurityFilterChain(AnyRequestMatcher.INSTANCE, filters);
	}

	/**
	 * Spring Boot registers the bean of this name on both the server's port and the
	 * management port.
	 */
	@Bean
	FilterChainProxy springSecurityFilterChain(SecurityFilterChain chain, Refusals refusals) {
		FilterChainProxy proxy = new FilterChainProxy(chain);
		proxy.setFirewall(new ApiFirewall());
		proxy.setRequestRejectedHandler(refusals);
		return proxy;
	}

}
