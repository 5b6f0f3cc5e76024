package dev.viewstamped.internal.boot.context;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.PriorityOrdered;

/**
 * Detects the beans that a test has replaced. A bean override keeps the definition, but
 * registers an object that Spring has not created. This class runs before the overrides
 * and other post-processors, so that it also sees the beans that they create too early.
 */
public final class ReplacedBeans implements BeanFactoryPostProcessor, PriorityOrdered {

	private final Set<String> created = ConcurrentHashMap.newKeySet();

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beanFactory) {
		this.created.addAll(List.of(beanFactory.getSingletonNames()));
		beanFactory.addBeanPostProcessor(new BeanPostProcessor() {

			@Override
			public Object postProcessAfterInitialization(Object bean, String name) {
				if (beanFactory.containsBeanDefinition(name)) {
					ReplacedBeans.this.created.add(name);
				}
				return bean;
			}

		});
	}

	boolean contains(String name, ConfigurableListableBeanFactory beanFactory) {
		return beanFactory.containsBeanDefinition(name) && beanFactory.containsSingleton(name)
				&& !this.created.contains(name);
	}

}
