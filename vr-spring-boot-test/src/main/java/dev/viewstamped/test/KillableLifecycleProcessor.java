package dev.viewstamped.test;

import java.security.CodeSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import dev.viewstamped.internal.support.FrameworkClasses;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.context.LifecycleProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.context.support.DefaultLifecycleProcessor;

/**
 * Lifecycle processor that, after a kill, stops only the beans of Spring and of this
 * library, which own the member's threads and ports.
 */
final class KillableLifecycleProcessor extends DefaultLifecycleProcessor {

	private final BeanFactory beanFactory;

	private volatile boolean killed;

	private KillableLifecycleProcessor(BeanFactory beanFactory) {
		this.beanFactory = beanFactory;
		setBeanFactory(beanFactory);
	}

	static void register(ConfigurableApplicationContext context) {
		KillableLifecycleProcessor processor = new KillableLifecycleProcessor(context.getBeanFactory());
		processor.setTimeoutPerShutdownPhase(Binder.get(context.getEnvironment())
			.bindOrCreate("spring.lifecycle", LifecycleProperties.class)
			.getTimeoutPerShutdownPhase()
			.toMillis());
		context.getBeanFactory().registerSingleton(AbstractApplicationContext.LIFECYCLE_PROCESSOR_BEAN_NAME, processor);
	}

	void kill() {
		this.killed = true;
		// Do not let executors and message containers wait for the application's tasks
		setTimeoutPerShutdownPhase(0);
	}

	@Override
	protected Map<String, Lifecycle> getLifecycleBeans() {
		Map<String, Lifecycle> beans = new LinkedHashMap<>(super.getLifecycleBeans());
		if (this.killed) {
			FrameworkClasses frameworks = new FrameworkClasses(AutoConfigurationPackages.has(this.beanFactory)
					? AutoConfigurationPackages.get(this.beanFactory) : List.of());
			beans.values().removeIf((bean) -> !isInfrastructure(AopUtils.getTargetClass(bean), frameworks));
		}
		return beans;
	}

	private static boolean isInfrastructure(Class<?> type, FrameworkClasses frameworks) {
		return frameworks.contains(type) || (type.getName().startsWith("dev.viewstamped.")
				&& Objects.equals(sourceOf(type), sourceOf(KillableLifecycleProcessor.class)));
	}

	private static @Nullable CodeSource sourceOf(Class<?> type) {
		return type.getProtectionDomain().getCodeSource();
	}

}
