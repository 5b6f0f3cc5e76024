package dev.viewstamped.internal.boot.web;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import dev.viewstamped.internal.support.StartupException;
import dev.viewstamped.internal.thread.NonBlockingLog;
import org.apache.commons.logging.Log;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Fails startup if an application's WebFlux routes or filters would be silently ignored
 * because the starter has made it a Spring MVC application. If WebFlux is present but
 * there are no such beans, logs that Spring MVC is in use.
 */
public class WebFluxCheck implements SmartInitializingSingleton {

	private static final Log logger = NonBlockingLog.of(WebFluxCheck.class);

	private static final String WEB_FLUX = "org.springframework.boot.webflux.autoconfigure.WebFluxAutoConfiguration";

	private static final String PROPERTY = "spring.main.web-application-type";

	/** The WebFlux bean types that Spring MVC ignores. Controllers work with both. */
	private static final List<String> IGNORED = List.of(
			"org.springframework.web.reactive.function.server.RouterFunction",
			"org.springframework.web.reactive.config.WebFluxConfigurer",
			"org.springframework.web.reactive.HandlerMapping", "org.springframework.web.server.WebFilter",
			"org.springframework.web.server.WebExceptionHandler");

	private final ListableBeanFactory beanFactory;

	private final Environment environment;

	public WebFluxCheck(ListableBeanFactory beanFactory, Environment environment) {
		this.beanFactory = beanFactory;
		this.environment = environment;
	}

	@Override
	public void afterSingletonsInstantiated() {
		if (this.environment.containsProperty(PROPERTY)) {
			return;
		}
		Set<String> ignored = ignoredBeans();
		if (!ignored.isEmpty()) {
			throw StartupException.ofProperty(PROPERTY, null,
					"Spring MVC, which the starter includes, therefore "
							+ "takes precedence over WebFlux and would ignore the WebFlux beans " + ignored,
					"For a WebFlux application, set 'spring.main.web-application-type=reactive' and make it a "
							+ "client of the group with 'vr.mode=client' and 'vr.members' (replicas require Spring MVC). "
							+ "If the beans can be ignored, set 'spring.main.web-application-type=servlet'.");
		}
		if (ClassUtils.isPresent(WEB_FLUX, getClass().getClassLoader())) {
			logger.info("This application runs with Spring MVC although Spring WebFlux is also on the classpath. "
					+ "To choose explicitly, set 'spring.main.web-application-type' to 'servlet' or 'reactive'");
		}
	}

	private Set<String> ignoredBeans() {
		Set<String> names = new TreeSet<>();
		ClassLoader classLoader = getClass().getClassLoader();
		for (String type : IGNORED) {
			if (ClassUtils.isPresent(type, classLoader)) {
				names.addAll(List.of(this.beanFactory
					.getBeanNamesForType(ClassUtils.resolveClassName(type, classLoader), true, false)));
			}
		}
		return names;
	}

}
