package dev.viewstamped.internal.boot.config;

import org.springframework.beans.factory.support.BeanDefinitionBuilder;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.context.event.ApplicationContextInitializedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.aot.AbstractAotProcessor;

/**
 * Registers a {@link FrozenSettings} bean during ahead-of-time processing, so that the
 * generated code contains the build-time values of the properties that select beans.
 */
class FrozenSettingsRecorder implements ApplicationListener<ApplicationContextInitializedEvent> {

	@Override
	public void onApplicationEvent(ApplicationContextInitializedEvent event) {
		if (Boolean.getBoolean(AbstractAotProcessor.AOT_PROCESSING)
				&& event.getApplicationContext().getBeanFactory() instanceof BeanDefinitionRegistry registry) {
			registry.registerBeanDefinition("vrFrozenSettings",
					BeanDefinitionBuilder.rootBeanDefinition(FrozenSettings.class)
						.addConstructorArgValue(FrozenSettings.of(event.getApplicationContext().getEnvironment()))
						.getBeanDefinition());
		}
	}

}
