package dev.viewstamped.internal.service.handler;

import java.lang.annotation.Annotation;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.viewstamped.internal.service.common.StartupException;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * An annotated handler or listener method of a Spring bean, with the means to discover
 * such methods and bind them for invocation.
 *
 * @param beanFactory where the bean is
 * @param beanName name of the bean
 * @param beanType its class, without a proxy
 * @param method the method
 * @param role what the annotation makes of it, such as "a handler"
 */
public record BeanMethod(ConfigurableListableBeanFactory beanFactory, String beanName, Class<?> beanType, Method method,
		String role) {

	private static final Log logger = LogFactory.getLog(BeanMethod.class);

	private static final String SPRING_PACKAGES = "org.springframework.";

	/** The annotations for which Spring runs a method on another thread. */
	private static final List<String> ASYNC_ANNOTATIONS = List.of("org.springframework.scheduling.annotation.Async",
			"jakarta.ejb.Asynchronous", "jakarta.enterprise.concurrent.Asynchronous");

	/**
	 * Find the methods with an annotation, in the order of beans and then of signatures.
	 * @param beanFactory the beans, all of whose singletons exist
	 * @param annotation the annotation, on a method or on what it overrides
	 * @param role what it makes of a method, such as "a handler"
	 * @return the methods
	 */
	public static List<BeanMethod> find(ConfigurableListableBeanFactory beanFactory,
			Class<? extends Annotation> annotation, String role) {
		return Arrays.stream(beanFactory.getBeanNamesForType(Object.class)).flatMap((beanName) -> {
			Class<?> beanType = typeToSearch(beanFactory, beanName);
			return (beanType != null && AnnotationUtils.isCandidateClass(beanType, annotation))
					? annotatedMethods(beanType, annotation).stream()
						.sorted(Comparator.comparing(Method::toGenericString))
						.map((method) -> new BeanMethod(beanFactory, beanName, beanType, method, role))
					: null;
		}).toList();
	}

	private static @Nullable Class<?> typeToSearch(ConfigurableListableBeanFactory beanFactory, String beanName) {
		// The bean behind a scoped proxy is looked at under its own name
		boolean scopedProxy = beanFactory.containsBeanDefinition(ScopedProxyUtils.getTargetBeanName(beanName));
		try {
			return scopedProxy ? null : withoutSpring(AutoProxyUtils.determineTargetClass(beanFactory, beanName));
		}
		catch (BeansException | LinkageError ex) {
			// A lazy bean that nobody may ever ask for
			logger.debug("Cannot determine the type of bean '" + beanName + "'", ex);
			return null;
		}
	}

	/**
	 * Most beans are Spring's own, and to look at all their methods took 3 % of a start.
	 */
	private static @Nullable Class<?> withoutSpring(@Nullable Class<?> beanType) {
		return (beanType != null && beanType.getName().startsWith(SPRING_PACKAGES)) ? null : beanType;
	}

	private static Set<Method> annotatedMethods(Class<?> beanType, Class<? extends Annotation> annotation) {
		try {
			return MethodIntrospector.selectMethods(beanType,
					(ReflectionUtils.MethodFilter) (method) -> AnnotatedElementUtils.hasAnnotation(method, annotation));
		}
		catch (LinkageError | IllegalStateException ex) {
			// Its signatures name optional classes that are absent
			logger.debug("Cannot search the methods of " + beanType.getName() + " for " + annotation, ex);
			return Set.of();
		}
	}

	/**
	 * The bean of the method.
	 * @return the bean, perhaps with a proxy around it
	 */
	Object bean() {
		return this.beanFactory.getBean(this.beanName);
	}

	/**
	 * The method as it can be called on its bean, through whatever proxy that has.
	 * @return a handle that takes the method's parameters
	 * @throws StartupException if it cannot be called
	 */
	public MethodHandle bind() {
		if (!this.beanFactory.isSingleton(this.beanName)) {
			throw invalid("its bean is not a singleton, but all calls must reach the same instance",
					"Make the bean a singleton by removing its scope");
		}
		Object bean = bean();
		if (AopUtils.isCglibProxy(bean) && Modifier.isFinal(this.method.getModifiers())) {
			throw invalid("it is final, so the bean's proxy cannot delegate to it", "Remove 'final' from the method");
		}
		try {
			Method invocable = AopUtils.selectInvocableMethod(this.method, bean.getClass());
			ReflectionUtils.makeAccessible(invocable);
			return MethodHandles.lookup().unreflect(invocable).bindTo(bean);
		}
		catch (IllegalStateException | IllegalAccessException ex) {
			throw invalid("the bean's proxy does not expose it (%s)".formatted(ex.getMessage()),
					"Declare the method in an interface of the bean, or use class-based proxies");
		}
	}

	/**
	 * Check that the method has finished its work when a call returns.
	 * @throws StartupException if it is asynchronous
	 */
	public void checkSynchronous() {
		for (String annotation : ASYNC_ANNOTATIONS) {
			if (Stream.of(this.method, this.beanType)
				.anyMatch((element) -> MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY)
					.isPresent(annotation))) {
				String name = "@" + ClassUtils.getShortName(annotation);
				throw invalid(
						"it is annotated with %s, so the call would return before the work is done".formatted(name),
						"Remove %s from the method and its class".formatted(name));
			}
		}
		Class<?> returned = this.method.getReturnType();
		if (KotlinDetector.isSuspendingFunction(this.method) || Future.class.isAssignableFrom(returned)
				|| CompletionStage.class.isAssignableFrom(returned) || Flow.Publisher.class.isAssignableFrom(returned)
				|| isReactiveStream(returned)) {
			throw invalid(
					"it suspends or returns a future or publisher, so the call would return before the work is done",
					"Do the work in the method itself, and block until it is done");
		}
	}

	private static boolean isReactiveStream(Class<?> type) {
		return type.getName().equals("org.reactivestreams.Publisher")
				|| Arrays.stream(type.getInterfaces()).anyMatch(BeanMethod::isReactiveStream);
	}

	/**
	 * Why the method cannot be what its annotation says.
	 * @param reason what is wrong, without a full stop
	 * @param action what to do about it, without a full stop
	 * @return the exception to throw
	 */
	public StartupException invalid(String reason, String action) {
		return new StartupException("Method %s cannot be %s: %s".formatted(this, this.role, reason), action + ".");
	}

	@Override
	public String toString() {
		String parameters = Arrays.stream(this.method.getParameterTypes())
			.map(Class::getSimpleName)
			.collect(Collectors.joining(", "));
		return "%s.%s(%s) of bean '%s'".formatted(this.method.getDeclaringClass().getName(), this.method.getName(),
				parameters, this.beanName);
	}

}
