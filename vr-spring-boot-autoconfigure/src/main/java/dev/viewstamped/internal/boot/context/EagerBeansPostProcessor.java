package dev.viewstamped.internal.boot.context;

import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.Arrays;

import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.ResolvableType;

/**
 * Disables lazy initialization for singletons that are injected with
 * {@link ReplicatedState}, because maps must be declared before the replica starts. Also
 * disables it for this library's own beans, some of which must run even though no other
 * bean depends on them, unless they are declared as {@link Lazy}.
 */
public final class EagerBeansPostProcessor implements BeanFactoryPostProcessor {

	private static final Log logger = NonBlockingLog.of(EagerBeansPostProcessor.class);

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beanFactory) {
		for (String name : beanFactory.getBeanDefinitionNames()) {
			BeanDefinition definition = beanFactory.getBeanDefinition(name);
			if (definition.isLazyInit() && definition.isSingleton() && isNeededAtStartup(beanFactory, name)) {
				definition.setLazyInit(false);
			}
		}
	}

	private static boolean isNeededAtStartup(ConfigurableListableBeanFactory beanFactory, String name) {
		try {
			// Looking up the bean type also resolves the factory method
			Class<?> type = beanFactory.getType(name, false);
			Method factory = (beanFactory.getMergedBeanDefinition(name) instanceof RootBeanDefinition merged)
					? merged.getResolvedFactoryMethod() : null;
			return (factory != null && (isOwn(name, factory) || takesState(factory))) || refersToState(type);
		}
		catch (BeansException | LinkageError | TypeNotPresentException ex) {
			logger.debug("Bean '" + name + "' remains lazy because its type cannot be inspected", ex);
			return false;
		}
	}

	private static boolean isOwn(String name, Method factory) {
		return name.startsWith("vr") && !factory.isAnnotationPresent(Lazy.class)
				&& factory.getDeclaringClass().getPackageName().startsWith(VrOperations.class.getPackageName() + ".");
	}

	private static boolean refersToState(@Nullable Class<?> type) {
		if (type == null || type.getName().startsWith("java.")) {
			return false;
		}
		return Arrays.stream(type.getDeclaredConstructors()).anyMatch(EagerBeansPostProcessor::takesState)
				|| Arrays.stream(type.getDeclaredFields()).anyMatch((field) -> isState(field.getGenericType()))
				|| Arrays.stream(type.getDeclaredMethods()).anyMatch(EagerBeansPostProcessor::takesState)
				|| refersToState(type.getSuperclass());
	}

	private static boolean takesState(Executable executable) {
		return Arrays.stream(executable.getGenericParameterTypes()).anyMatch(EagerBeansPostProcessor::isState);
	}

	/**
	 * Return whether the type is {@link ReplicatedState} or a provider of it.
	 */
	private static boolean isState(Type type) {
		ResolvableType resolvable = ResolvableType.forType(type);
		return ReplicatedState.class.isAssignableFrom(resolvable.toClass())
				|| ReplicatedState.class.isAssignableFrom(resolvable.getGeneric(0).toClass());
	}

}
