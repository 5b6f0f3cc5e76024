package dev.viewstamped.embedded;

import java.util.List;

import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * {@link ContextCustomizerFactory} that configures the context of an {@link EmbeddedVr}
 * test as a single-replica group.
 */
class EmbeddedVrCustomizerFactory implements ContextCustomizerFactory {

	@Override
	public ContextCustomizer createContextCustomizer(Class<?> testClass,
			List<ContextConfigurationAttributes> configAttributes) {
		return new Customizer();
	}

	/**
	 * All instances are equal, so that tests can share a cached context.
	 */
	private record Customizer() implements ContextCustomizer {

		@Override
		public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration mergedConfig) {
			TestSettings settings = new TestSettings();
			if (context.getBeanFactory() instanceof DefaultSingletonBeanRegistry singletons) {
				singletons.registerDisposableBean("vrTestSettings", settings);
			}
			new EmbeddedMember(new EmbeddedGroup("localhost", 0), 0, settings.properties(), List.of())
				.initialize(context);
		}

	}

}
