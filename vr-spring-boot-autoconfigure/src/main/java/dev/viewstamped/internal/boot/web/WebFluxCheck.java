package dev.viewstamped.internal.boot.web;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Fails startup if an application's WebFlux routes or filters would be silently ignored
 * because the starter has made it a Spring MVC application. If WebFlux is present but
 * there are no such beans, logs that Spring MVC is in use. The check runs before regular
 * beans are created. Otherwise Spring Cloud Gateway's own check would fail first, with a
 * message that does not name this library's starter as the cause.
 */
public class WebFluxCheck implements BeanFactoryPostProcessor {

	private static final Log logger = NonBlockingLog.of(WebFluxCheck.class);

	private static final String WEB_FLUX = "org.springframework.boot.webflux.autoconfigure.WebFluxAutoConfiguration";

	private static final String NETTY = "org.springframework.boot.reactor.netty.NettyReactiveWebServerFactory";

	private static final String REMEDY = "For a WebFlux application or a gateway, depend on vr-spring-boot-starter-core instead of vr-spring-boot-starter";

	private static final String PROPERTY = "spring.main.web-application-type";

	/** The WebFlux bean types that Spring MVC ignores. Controllers work with both. */
	private static final List<String> IGNORED = List.of(
			"org.springframework.web.reactive.function.server.RouterFunction",
			"org.springframework.web.reactive.config.WebFluxConfigurer",
			"org.springframework.web.reactive.HandlerMapping", "org.springframework.web.server.WebFilter",
			"org.springframework.web.server.WebExceptionHandler");

	private final Environment environment;

	public WebFluxCheck(Environment environment) {
		this.environment = environment;
	}

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beanFactory) {
		if (this.environment.containsProperty(PROPERTY)) {
			return;
		}
		Set<String> ignored = ignoredBeans(beanFactory);
		if (!ignored.isEmpty()) {
			throw StartupException.ofProperty(PROPERTY, null,
					"Spring MVC, which the starter includes, therefore "
							+ "takes precedence over WebFlux and would ignore the WebFlux beans " + ignored,
					REMEDY + ". " + "If the beans can be ignored, set 'spring.main.web-application-type=servlet'.");
		}
		if (ClassUtils.isPresent(NETTY, getClass().getClassLoader())) {
			logger.warn(
					"This application runs with Spring MVC, which the starter includes, although it has the server of WebFlux. "
							+ REMEDY + ". Otherwise, set 'spring.main.web-application-type=servlet'");
		}
		else if (ClassUtils.isPresent(WEB_FLUX, getClass().getClassLoader())) {
			logger.info("This application runs with Spring MVC although Spring WebFlux is also on the classpath. "
					+ "To choose explicitly, set 'spring.main.web-application-type' to 'servlet' or 'reactive'");
		}
	}

	private Set<String> ignoredBeans(ListableBeanFactory beanFactory) {
		Set<String> names = new TreeSet<>();
		ClassLoader classLoader = getClass().getClassLoader();
		for (String type : IGNORED) {
			if (ClassUtils.isPresent(type, classLoader)) {
				names.addAll(List
					.of(beanFactory.getBeanNamesForType(ClassUtils.resolveClassName(type, classLoader), true, false)));
			}
		}
		return names;
	}

}
