package dev.viewstamped.internal.boot.context;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;

/**
 * Makes a shutdown wait for running {@code @Async} and {@code @Scheduled} methods while
 * they can still call the group. In their default phase, Spring's executors stop after
 * the web server, and therefore after the replica.
 */
public final class ExecutorPhasePostProcessor implements BeanPostProcessor {

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (bean instanceof ExecutorConfigurationSupport executor
				&& executor.getPhase() == ExecutorConfigurationSupport.DEFAULT_PHASE) {
			executor.setPhase(GroupLifecycle.SERVICE_PHASE + 1);
		}
		return bean;
	}

}
