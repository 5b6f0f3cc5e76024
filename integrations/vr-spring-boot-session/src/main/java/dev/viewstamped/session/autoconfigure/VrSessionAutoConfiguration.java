package dev.viewstamped.session.autoconfigure;

import java.time.Clock;

import dev.viewstamped.VrOperations;
import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.internal.feature.login.SharedAuthorizedClients;
import dev.viewstamped.internal.feature.login.SharedOidcSessions;
import dev.viewstamped.internal.feature.login.SharedOneTimeTokens;
import dev.viewstamped.internal.feature.session.SessionRequest;
import dev.viewstamped.internal.feature.session.SessionRequestFilter;
import dev.viewstamped.internal.spi.GroupContext;
import dev.viewstamped.internal.spi.JavaSerialization;
import dev.viewstamped.session.ReplicatedSession;
import dev.viewstamped.session.ReplicatedSessionRepository;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.PropertyMapper;
import org.springframework.boot.session.autoconfigure.SessionAutoConfiguration;
import org.springframework.boot.session.autoconfigure.SessionProperties;
import org.springframework.boot.session.autoconfigure.SessionTimeout;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.convert.ConversionService;
import org.springframework.security.authentication.ott.OneTimeTokenService;
import org.springframework.security.core.session.SessionInformation;
import org.springframework.security.core.session.SessionRegistry;
import org.springframework.security.oauth2.client.OAuth2AuthorizedClientService;
import org.springframework.security.oauth2.client.oidc.session.OidcSessionRegistry;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;
import org.springframework.session.SessionIdGenerator;
import org.springframework.session.SessionRepository;
import org.springframework.session.UuidSessionIdGenerator;
import org.springframework.session.config.SessionRepositoryCustomizer;
import org.springframework.session.config.annotation.web.http.SpringHttpSessionConfiguration;
import org.springframework.session.security.SpringSessionBackedSessionRegistry;
import org.springframework.session.web.http.SessionRepositoryFilter;
import org.springframework.util.function.SingletonSupplier;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for a Spring Session repository that
 * stores HTTP sessions in the replica group, unless the application has one. Also
 * replicates Spring Security's other login state, such as OAuth2 authorized clients.
 */
@AutoConfiguration(before = SessionAutoConfiguration.class,
		beforeName = "org.springframework.boot.security.oauth2.client.autoconfigure.OAuth2ClientAutoConfiguration",
		after = VrAutoConfiguration.class,
		afterName = { "org.springframework.boot.session.data.redis.autoconfigure.SessionDataRedisAutoConfiguration",
				"org.springframework.boot.session.jdbc.autoconfigure.JdbcSessionAutoConfiguration" })
@ConditionalOnWebApplication(type = Type.SERVLET)
@ConditionalOnClass({ SessionRepository.class, SessionTimeout.class })
@ConditionalOnBean(VrOperations.class)
@Conditional(VrSessionAutoConfiguration.OnOwnRepositoryCondition.class)
@EnableConfigurationProperties(SessionProperties.class)
@Import({ SpringHttpSessionConfiguration.class, SessionStoreConfiguration.class })
public final class VrSessionAutoConfiguration {

	/**
	 * Create the session repository.
	 * @param serializer the conversion service for session attributes, with the same
	 * qualifier as in {@code JdbcHttpSessionConfiguration}
	 */
	@Bean
	@ConditionalOnMissingBean
	ReplicatedSessionRepository vrSessionRepository(VrOperations vr,
			@Qualifier("springSessionConversionService") ObjectProvider<ConversionService> serializer,
			ObjectProvider<SessionIdGenerator> idGenerator, ObjectProvider<SessionTimeout> timeout,
			ObjectProvider<SessionRepositoryCustomizer<ReplicatedSessionRepository>> customizers,
			ApplicationContext context) {
		ReplicatedSessionRepository repository = new ReplicatedSessionRepository(vr,
				serializer.getIfAvailable(() -> new JavaSerialization(context.getClassLoader())),
				idGenerator.getIfAvailable(UuidSessionIdGenerator::getInstance), Clock.systemUTC());
		timeout.ifAvailable((configured) -> PropertyMapper.get()
			.from(configured::getTimeout)
			.to(repository::setDefaultMaxInactiveInterval));
		customizers.orderedStream().forEach((customizer) -> customizer.customize(repository));
		return repository;
	}

	@Bean
	FilterRegistrationBean<SessionRequestFilter> vrSessionRequestFilter(
			ObjectProvider<SessionRepositoryFilter<?>> sessionFilter, SessionProperties properties,
			ObjectProvider<GroupContext> group) {

		FilterRegistrationBean<SessionRequestFilter> registration = new FilterRegistrationBean<>(
				new SessionRequestFilter(SingletonSupplier.of(sessionFilter::getObject),
						() -> group.getObject().traceId()));
		registration.setDispatcherTypes(DispatcherType.REQUEST, DispatcherType.ASYNC, DispatcherType.ERROR);
		registration.setOrder(Math.max(properties.getServlet().getFilterOrder(), Integer.MIN_VALUE + 1) - 1);
		return registration;
	}

	@Bean
	FilterRegistrationBean<Filter> vrSessionServletReachedFilter() {
		return new FilterRegistrationBean<>(SessionRequestFilter.lastInChain());
	}

	/**
	 * Makes Spring Security's {@code maximumSessions} count the HTTP sessions of all
	 * instances. The default registry tracks only the logins on the local instance.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(SessionRegistry.class)
	static class SessionRegistryConfiguration {

		@Bean
		@ConditionalOnMissingBean(SessionRegistry.class)
		SpringSessionBackedSessionRegistry<ReplicatedSession> vrSessionRegistry(
				ReplicatedSessionRepository repository) {
			return new SpringSessionBackedSessionRegistry<>(repository) {

				@Override
				public @Nullable SessionInformation getSessionInformation(String sessionId) {
					return SessionRequest.usingOwnSession(() -> super.getSessionInformation(sessionId));
				}

			};
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(OneTimeTokenService.class)
	static class OneTimeTokenConfiguration {

		@Bean
		@ConditionalOnMissingBean
		OneTimeTokenService vrOneTimeTokenService(VrOperations vr) {
			return new SharedOneTimeTokens(vr);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(OAuth2AuthorizedClientService.class)
	static class OAuth2ClientConfiguration {

		@Bean
		@ConditionalOnMissingBean
		@Conditional(OnClientRegistrationsCondition.class)
		OAuth2AuthorizedClientService vrAuthorizedClientService(VrOperations vr,
				ClientRegistrationRepository registrations) {
			return new SharedAuthorizedClients(vr, registrations);
		}

		@Bean
		@ConditionalOnMissingBean
		OidcSessionRegistry vrOidcSessionRegistry(VrOperations vr) {
			return new SharedOidcSessions(vr);
		}

	}

	/** Matches if the application declares no session repository, or this library's. */
	static class OnOwnRepositoryCondition extends AnyNestedCondition {

		OnOwnRepositoryCondition() {
			super(ConfigurationPhase.REGISTER_BEAN);
		}

		@ConditionalOnMissingBean(SessionRepository.class)
		static class NoRepository {

		}

		@ConditionalOnBean(ReplicatedSessionRepository.class)
		static class DeclaredRepository {

		}

	}

}
