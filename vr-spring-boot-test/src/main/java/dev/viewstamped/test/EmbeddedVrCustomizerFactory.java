package dev.viewstamped.test;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import dev.viewstamped.internal.embedded.EmbeddedGroup;
import dev.viewstamped.internal.embedded.EmbeddedMember;
import dev.viewstamped.internal.group.ReplicaGroup;

import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;

/**
 * {@link ContextCustomizerFactory} that configures the context of an {@link EmbeddedVr}
 * test as a single-replica group.
 */
class EmbeddedVrCustomizerFactory implements ContextCustomizerFactory {

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	private static final Map<String, Object> SLICE_PROPERTIES = Map.of("vr.enabled", true, "vr.bootstrap", "auto",
			"vr.storage.mode", "memory");

	@Override
	public ContextCustomizer createContextCustomizer(Class<?> testClass,
			List<ContextConfigurationAttributes> configAttributes) {
		return new Customizer(TestContextAnnotationUtils.hasAnnotation(testClass, VrTest.class));
	}

	/**
	 * Configures the test context as a single-replica group. It is a record, because
	 * tests share a cached context only if their customizers are equal.
	 *
	 * @param slice whether the test is a {@link VrTest}
	 */
	private record Customizer(boolean slice) implements ContextCustomizer {

		@Override
		public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration mergedConfig) {
			TestSettings settings = new TestSettings();
			if (context.getBeanFactory() instanceof DefaultSingletonBeanRegistry singletons) {
				singletons.registerDisposableBean("vrTestSettings", settings);
			}
			Map<String, Object> properties = settings.properties();
			TestTime time = new TestTime();
			GroupUnderTest group = new GroupUnderTest(() -> List.of(context), TIMEOUT);
			VrTestClock clock = new VrTestClock(group, time);
			clock.registerIn(context);
			context.getBeanFactory()
				.registerSingleton("vrBackupCheck", new VrBackupCheck(() -> context.getBean(ReplicaGroup.class)));
			if (this.slice) {
				properties.putAll(SLICE_PROPERTIES);
				context.getBeanFactory().registerSingleton("vrStateReset", new StateReset(group, time, clock));
			}
			new EmbeddedMember(new EmbeddedGroup("localhost", 1, new int[1]), 0, properties, List.of())
				.initialize(context);
		}

	}

}
