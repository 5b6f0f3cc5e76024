package dev.viewstamped.internal.handler;

import java.lang.annotation.Annotation;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.viewstamped.internal.json.form.Unboxed;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.support.AopUtils;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.ReflectionUtils;

/**
 * An annotated handler or listener method of a bean. Also provides support for
 * discovering such methods and binding them for invocation.
 *
 * @param owner the bean
 * @param method the method
 * @param role the role that the annotation gives the method, such as "a handler"
 */
public record BeanMethod(CandidateBean owner, Method method, String role) {

	private static final Log logger = NonBlockingLog.of(BeanMethod.class);

	/** The annotations that make Spring run a method on another thread. */
	private static final List<String> ASYNC_ANNOTATIONS = List.of("org.springframework.scheduling.annotation.Async",
			"jakarta.ejb.Asynchronous", "jakarta.enterprise.concurrent.Asynchronous");

	/** Caches the annotated methods by class and annotation, as searches repeat. */
	private static final Map<List<Class<?>>, Set<Method>> SEARCHES = new ConcurrentReferenceHashMap<>();

	/**
	 * Find the methods that have an annotation, ordered by bean and then by signature.
	 * @param annotation the annotation, which may also be on an overridden method
	 * @param role the role that the annotation gives a method, such as "a handler"
	 */
	public static List<BeanMethod> find(List<CandidateBean> beans, Class<? extends Annotation> annotation,
			String role) {
		return beans.stream()
			.flatMap((bean) -> annotatedMethods(bean.type(), annotation).stream()
				.sorted(Comparator.comparing(Method::toGenericString))
				.map((method) -> new BeanMethod(bean, method, role)))
			.toList();
	}

	public static Set<Method> annotatedMethods(Class<?> beanType, Class<? extends Annotation> annotation) {
		return SEARCHES.computeIfAbsent(List.of(beanType, annotation), (_) -> search(beanType, annotation));
	}

	private static Set<Method> search(Class<?> beanType, Class<? extends Annotation> annotation) {
		try {
			if (!declares(beanType, annotation)) {
				return Set.of();
			}
			return MethodIntrospector.selectMethods(beanType,
					(ReflectionUtils.MethodFilter) (method) -> AnnotatedElementUtils.hasAnnotation(method, annotation));
		}
		catch (LinkageError | IllegalStateException ex) {
			// The bean's method signatures refer to optional classes that are absent
			logger.debug("Cannot search the methods of " + beanType.getName() + " for " + annotation, ex);
			return Set.of();
		}
	}

	/**
	 * Return whether a class or one of its supertypes declares a method with an
	 * annotation that only methods can have. That rules out most beans at a fraction of
	 * the cost of resolving their overridden and bridge methods.
	 */
	private static boolean declares(@Nullable Class<?> type, Class<? extends Annotation> annotation) {
		if (type == null || !AnnotationUtils.isCandidateClass(type, annotation)) {
			return false;
		}
		for (Method method : ReflectionUtils.getDeclaredMethods(type)) {
			if (method.isAnnotationPresent(annotation)) {
				return true;
			}
		}
		for (Class<?> implemented : type.getInterfaces()) {
			if (declares(implemented, annotation)) {
				return true;
			}
		}
		return declares(type.getSuperclass(), annotation);
	}

	/**
	 * Return the bean that declares the method, which may be a proxy.
	 */
	Object bean() {
		return this.owner.instance().get();
	}

	/**
	 * Bind the method to its bean, so that calls go through any proxy.
	 * @return a handle that takes the method's parameters
	 * @throws StartupException if the method cannot be invoked
	 */
	public MethodHandle bind() {
		if (!this.owner.singleton().getAsBoolean()) {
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
			return MethodHandles.lookup().unreflect(invocable).asFixedArity().bindTo(bean);
		}
		catch (IllegalStateException | IllegalAccessException ex) {
			throw invalid("the bean's proxy does not expose it (%s)".formatted(ex.getMessage()),
					"Declare the method in an interface of the bean, or use class-based proxies");
		}
	}

	/**
	 * Check that the method completes its work before it returns.
	 * @throws StartupException if the method is asynchronous
	 */
	public void checkSynchronous() {
		for (String annotation : ASYNC_ANNOTATIONS) {
			if (hasAnnotation(annotation)) {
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
					"it is a suspending function or returns a future or publisher, so the call would return "
							+ "before the work is done",
					"Do the work in the method itself, and block until it is done");
		}
	}

	/**
	 * Return the value class that Kotlin has unboxed in the signature, if any.
	 * @param index the index of a parameter, or -1 for the result
	 * @throws StartupException if it cannot be determined
	 */
	@Nullable Unboxed unboxed(int index) {
		try {
			return Unboxed.in(this.method, index);
		}
		catch (IllegalArgumentException ex) {
			throw invalid("its types are unknown", String.valueOf(ex.getMessage()));
		}
	}

	/**
	 * Check that the first parameter is no unboxed command, query or event.
	 * @param message the type of which it must not be an unboxed subtype
	 * @throws StartupException if it is one
	 */
	public void checkNotUnboxed(Class<?> message) {
		Unboxed first = (this.method.getParameterCount() > 0) ? unboxed(0) : null;
		if (first != null && message.isAssignableFrom(first.valueClass().type())) {
			throw invalid("it takes the value class %s, which Kotlin has replaced with its underlying type"
				.formatted(first.valueClass().type().getName()), "Make that class a data class");
		}
	}

	/**
	 * Return whether the method or its class has an annotation. The annotation is given
	 * by name, because it may not be on the class path.
	 */
	boolean hasAnnotation(String annotation) {
		return Stream.of(this.method, this.owner.type())
			.anyMatch(
					(element) -> MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY).isPresent(annotation));
	}

	private static boolean isReactiveStream(Class<?> type) {
		return type.getName().equals("org.reactivestreams.Publisher")
				|| Arrays.stream(type.getInterfaces()).anyMatch(BeanMethod::isReactiveStream);
	}

	/**
	 * Create an exception that explains why the method is not valid for its role.
	 * @param reason the problem, without a full stop
	 * @param action the fix, without a full stop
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
				parameters, this.owner.name());
	}

}
