package dev.viewstamped.test;

import java.lang.reflect.Modifier;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import dev.viewstamped.internal.boot.context.HiddenMethods;

import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.core.Ordered;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.MethodMetadata;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;

/**
 * Completes the bean definitions of a {@link VrTest} after component scanning.
 *
 * @param handlers the classes that the test names
 */
record SliceBeans(Set<Class<?>> handlers) implements ContextCustomizer {

	static final String ENABLE_METHOD_SECURITY = "org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity";

	private static final String WEB_SECURITY_PACKAGE = "org.springframework.security.config.annotation.web.";

	private static final String FILTER_CHAIN = "org.springframework.security.web.SecurityFilterChain";

	static SliceBeans of(Class<?> testClass) {
		VrTest test = TestContextAnnotationUtils.findMergedAnnotation(testClass, VrTest.class);
		return new SliceBeans(new LinkedHashSet<>(List.of(Objects.requireNonNull(test).handlers())));
	}

	@Override
	public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration mergedConfig) {
		// Register the post-processor as a bean instead of adding it to the context, so
		// that it runs after the configuration classes have been parsed
		context.getBeanFactory().registerSingleton("vrSliceBeans", new PostProcessor(context));
	}

	/**
	 * Runs before the post-processors of web security, so that it can remove them.
	 */
	private final class PostProcessor implements BeanDefinitionRegistryPostProcessor, Ordered {

		private final ConfigurableApplicationContext context;

		PostProcessor(ConfigurableApplicationContext context) {
			this.context = context;
		}

		@Override
		public int getOrder() {
			return Ordered.HIGHEST_PRECEDENCE;
		}

		@Override
		public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
			for (String name : registry.getBeanDefinitionNames()) {
				if (registry.getBeanDefinition(name) instanceof AnnotatedBeanDefinition definition) {
					keepOnlyMethodSecurity(registry, name, definition);
				}
			}
			for (Class<?> handler : handlers()) {
				if (!Modifier.isAbstract(handler.getModifiers())
						&& this.context.getBeanFactory().getBeanNamesForType(handler, true, false).length == 0) {
					new AnnotatedBeanDefinitionReader(registry, this.context.getEnvironment()).registerBean(handler);
				}
			}
		}

		/**
		 * Remove a bean definition if it belongs to web security, or make it lazy if it
		 * comes from the class that enables method security. That class usually has other
		 * beans too, whose dependencies a test slice lacks.
		 */
		private static void keepOnlyMethodSecurity(BeanDefinitionRegistry registry, String name,
				AnnotatedBeanDefinition definition) {
			AnnotationMetadata declaring = definition.getMetadata();
			MethodMetadata factory = definition.getFactoryMethodMetadata();
			if (declaring.getClassName().startsWith(WEB_SECURITY_PACKAGE)
					|| (factory != null && factory.getReturnTypeName().equals(FILTER_CHAIN))) {
				registry.removeBeanDefinition(name);
			}
			else if (declaring.isAnnotated(ENABLE_METHOD_SECURITY)
					&& !declaring.isAnnotated(SpringBootConfiguration.class.getName())) {
				definition.setLazyInit(true);
				definition.setAttribute(HiddenMethods.KEEP_LAZY, true);
			}
		}

	}

}
