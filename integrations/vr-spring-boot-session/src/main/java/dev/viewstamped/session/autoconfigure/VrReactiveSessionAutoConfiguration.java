package dev.viewstamped.session.autoconfigure;

import java.time.Clock;

import dev.viewstamped.VrOperations;
import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.internal.feature.login.ReactiveSharedAuthorizedClients;
import dev.viewstamped.internal.feature.login.ReactiveSharedOidcSessions;
import dev.viewstamped.internal.feature.login.ReactiveSharedOneTimeTokens;
import dev.viewstamped.internal.feature.session.WebSessionCookies;
import dev.viewstamped.internal.feature.session.WebSessionFilter;
import dev.viewstamped.internal.spi.JavaSerialization;
import dev.viewstamped.session.ReactiveReplicatedSessionRepository;
import dev.viewstamped.session.ReplicatedSession;
import reactor.core.publisher.Mono;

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
import org.springframework.boot.context.properties.PropertyMapper;
import org.springframework.boot.session.autoconfigure.SessionAutoConfiguration;
import org.springframework.boot.session.autoconfigure.SessionTimeout;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.convert.ConversionService;
import org.springframework.security.authentication.ott.reactive.ReactiveOneTimeTokenService;
import org.springframework.security.core.session.ReactiveSessionRegistry;
import org.springframework.security.oauth2.client.ReactiveOAuth2AuthorizedClientService;
import org.springframework.security.oauth2.client.oidc.server.session.ReactiveOidcSessionRegistry;
import org.springframework.security.oauth2.client.registration.ReactiveClientRegistrationRepository;
import org.springframework.session.ReactiveSessionRepository;
import org.springframework.session.Session;
import org.springframework.session.SessionIdGenerator;
import org.springframework.session.UuidSessionIdGenerator;
import org.springframework.session.config.ReactiveSessionRepositoryCustomizer;
import org.springframework.session.security.SpringSessionBackedReactiveSessionRegistry;
import org.springframework.session.web.server.session.SpringSessionWebSessionStore;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.adapter.WebHttpHandlerBuilder;
import org.springframework.web.server.session.WebSessionIdResolver;
import org.springframework.web.server.session.WebSessionManager;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for a Spring Session repository that
 * stores the sessions of WebFlux in the replica group, unless the application has one.
 * Also replicates Spring Security's other login state, such as OAuth2 authorized clients.
 */
@AutoConfiguration(before = SessionAutoConfiguration.class, beforeName = {
		"org.springframework.boot.webflux.autoconfigure.WebFluxAutoConfiguration",
		"org.springframework.boot.security.oauth2.client.autoconfigure.reactive.ReactiveOAuth2ClientAutoConfiguration" },
		after = VrAutoConfiguration.class,
		afterName = "org.springframework.boot.session.data.redis.autoconfigure.SessionDataRedisAutoConfiguration")
@ConditionalOnWebApplication(type = Type.REACTIVE)
@ConditionalOnClass({ ReactiveSessionRepository.class, SessionTimeout.class, Mono.class })
@ConditionalOnBean(VrOperations.class)
@ConditionalOnMissingBean(name = WebHttpHandlerBuilder.WEB_SESSION_MANAGER_BEAN_NAME)
@Conditional(VrReactiveSessionAutoConfiguration.OnOwnRepositoryCondition.class)
@Import(SessionStoreConfiguration.class)
public final class VrReactiveSessionAutoConfiguration {

	/**
	 * Create the session repository.
	 * @param serializer the conversion service for session attributes, with the same
	 * qualifier as in a servlet application
	 */
	@Bean
	@ConditionalOnMissingBean
	ReactiveReplicatedSessionRepository vrSessionRepository(VrOperations vr,
			@Qualifier("springSessionConversionService") ObjectProvider<ConversionService> serializer,
			ObjectProvider<SessionIdGenerator> idGenerator, ObjectProvider<SessionTimeout> timeout,
			ObjectProvider<ReactiveSessionRepositoryCustomizer<ReactiveReplicatedSessionRepository>> customizers,
			ApplicationContext context) {
		ReactiveReplicatedSessionRepository repository = new ReactiveReplicatedSessionRepository(vr,
				serializer.getIfAvailable(() -> new JavaSerialization(context.getClassLoader())),
				idGenerator.getIfAvailable(UuidSessionIdGenerator::getInstance), Clock.systemUTC());
		timeout.ifAvailable((configured) -> PropertyMapper.get()
			.from(configured::getTimeout)
			.to(repository::setDefaultMaxInactiveInterval));
		customizers.orderedStream().forEach((customizer) -> customizer.customize(repository));
		return repository;
	}

	@Bean(WebHttpHandlerBuilder.WEB_SESSION_MANAGER_BEAN_NAME)
	WebSessionManager webSessionManager(ReactiveSessionRepository<? extends Session> repository,
			ObjectProvider<WebSessionIdResolver> idResolver) {
		WebSessionCookies sessions = new WebSessionCookies();
		sessions.setSessionStore(new SpringSessionWebSessionStore<>(repository));
		idResolver.ifAvailable(sessions::setSessionIdResolver);
		return sessions;
	}

	@Bean
	WebSessionFilter vrWebSessionFilter() {
		return new WebSessionFilter();
	}

	@Bean
	WebFilter vrHandlerReachedWebFilter() {
		return WebSessionFilter.lastInChain();
	}

	/**
	 * Makes Spring Security's {@code maximumSessions} count the sessions of all
	 * instances.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(ReactiveSessionRegistry.class)
	static class SessionRegistryConfiguration {

		@Bean
		@ConditionalOnMissingBean(ReactiveSessionRegistry.class)
		SpringSessionBackedReactiveSessionRegistry<ReplicatedSession> vrSessionRegistry(
				ReactiveReplicatedSessionRepository repository) {
			return new SpringSessionBackedReactiveSessionRegistry<>(repository, repository);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(ReactiveOneTimeTokenService.class)
	static class OneTimeTokenConfiguration {

		@Bean
		@ConditionalOnMissingBean
		ReactiveOneTimeTokenService vrOneTimeTokenService(VrOperations vr) {
			return new ReactiveSharedOneTimeTokens(vr);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(ReactiveOAuth2AuthorizedClientService.class)
	static class OAuth2ClientConfiguration {

		@Bean
		@ConditionalOnMissingBean
		@Conditional(OnClientRegistrationsCondition.class)
		ReactiveOAuth2AuthorizedClientService vrAuthorizedClientService(VrOperations vr,
				ReactiveClientRegistrationRepository registrations) {
			return new ReactiveSharedAuthorizedClients(vr, registrations);
		}

		@Bean
		@ConditionalOnMissingBean
		ReactiveOidcSessionRegistry vrOidcSessionRegistry(VrOperations vr) {
			return new ReactiveSharedOidcSessions(vr);
		}

	}

	/** Matches if the application declares no session repository, or this library's. */
	static class OnOwnRepositoryCondition extends AnyNestedCondition {

		OnOwnRepositoryCondition() {
			super(ConfigurationPhase.REGISTER_BEAN);
		}

		@ConditionalOnMissingBean(ReactiveSessionRepository.class)
		static class NoRepository {

		}

		@ConditionalOnBean(ReactiveReplicatedSessionRepository.class)
		static class DeclaredRepository {

		}

	}

}
