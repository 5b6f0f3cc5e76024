package dev.viewstamped.session.autoconfigure;

import java.util.Objects;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.web.context.reactive.ReactiveWebApplicationContext;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/**
 * Matches if the application has a repository of OAuth2 client registrations for its web
 * stack, or Spring Boot is about to create one.
 */
final class OnClientRegistrationsCondition extends SpringBootCondition {

	private static final String PACKAGE = "org.springframework.security.oauth2.client.registration.";

	private static final String BOOT = "org.springframework.boot.security.oauth2.client.autoconfigure.";

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		ClassLoader loader = context.getClassLoader();
		boolean reactive = context.getResourceLoader() instanceof ReactiveWebApplicationContext;
		Class<?> repository = ClassUtils
			.resolveClassName(PACKAGE + (reactive ? "Reactive" : "") + "ClientRegistrationRepository", loader);
		ConfigurableListableBeanFactory beans = Objects.requireNonNull(context.getBeanFactory());
		boolean declared = beans.getBeanNamesForType(repository, true, false).length > 0;
		String creator = BOOT + (reactive ? "reactive.Reactive" : "") + "OAuth2ClientAutoConfiguration";
		boolean configured = ClassUtils.isPresent(creator, loader)
				&& !ConditionEvaluationReport.get(beans).getExclusions().contains(creator)
				&& Binder.get(context.getEnvironment())
					.bind("spring.security.oauth2.client.registration", Bindable.mapOf(String.class, Object.class))
					.isBound();
		return new ConditionOutcome(declared || configured, "OAuth2 client registrations: " + (declared || configured));
	}

}
