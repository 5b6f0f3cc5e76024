package dev.viewstamped.internal.spi;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * An object whose methods may be handlers or event listeners. It is usually a Spring
 * bean.
 *
 * @param name the name that identifies the object in messages
 * @param type its class, without a proxy
 * @param singleton whether {@code instance} always supplies the same object
 * @param instance supplies the object, including its proxy. A lazy bean is created only
 * if it has an annotated method
 * @param replaced whether it is a test's replacement for a bean. Such an object has no
 * proxy, may record its calls in fields, and may not have declared the bean's maps
 */
public record CandidateBean(String name, Class<?> type, BooleanSupplier singleton, Supplier<Object> instance,
		boolean replaced) {

	private static final Log logger = NonBlockingLog.of(CandidateBean.class);

	public CandidateBean(String name, Class<?> type, BooleanSupplier singleton, Supplier<Object> instance) {
		this(name, type, singleton, instance, false);
	}

	public CandidateBean asReplaced() {
		return new CandidateBean(this.name, this.type, this.singleton, this.instance, true);
	}

	public static CandidateBean of(String name, Object instance) {
		return new CandidateBean(name, AopUtils.getTargetClass(instance), () -> true, () -> instance);
	}

	/**
	 * List the beans of a bean factory.
	 * @param beanFactory the bean factory, whose singletons must exist
	 * @return the candidates, in the order of their registration
	 */
	public static List<CandidateBean> allIn(ConfigurableListableBeanFactory beanFactory) {
		List<CandidateBean> beans = new ArrayList<>();
		for (String listed : beanFactory.getBeanNamesForType(Object.class)) {
			// Strip the "&" prefix. Spring lists a FactoryBean only as "&name" if it does
			// not know the type of the product yet
			String name = BeanFactoryUtils.transformedBeanName(listed);
			Class<?> type = name.equals(listed) ? typeOf(beanFactory, name) : Object.class;
			if (type != null) {
				beans.add(new CandidateBean(name, type, () -> beanFactory.isSingleton(name),
						() -> beanFactory.getBean(name)));
			}
		}
		return beans;
	}

	private static @Nullable Class<?> typeOf(ConfigurableListableBeanFactory beanFactory, String name) {
		// Skip scoped proxies, because their target beans are listed separately
		boolean scopedProxy = beanFactory.containsBeanDefinition(ScopedProxyUtils.getTargetBeanName(name));
		try {
			if (scopedProxy) {
				return null;
			}
			Object singleton = beanFactory.getSingleton(name);
			return (singleton != null && !(singleton instanceof FactoryBean))
					? AopProxyUtils.ultimateTargetClass(singleton)
					: AutoProxyUtils.determineTargetClass(beanFactory, name);
		}
		catch (BeansException | LinkageError ex) {
			// Skip the bean: it is lazy, and the application may never request it
			logger.debug("Cannot determine the type of bean '" + name + "'", ex);
			return null;
		}
	}

}
