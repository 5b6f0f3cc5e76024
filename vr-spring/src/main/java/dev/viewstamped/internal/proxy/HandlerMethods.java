package dev.viewstamped.internal.proxy;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.internal.handler.BeanMethod;
import dev.viewstamped.internal.handler.HandlerSignature;

import org.springframework.aop.support.AopUtils;
import org.springframework.util.ConcurrentReferenceHashMap;

/**
 * Finds the handler methods of the classes that need a proxy.
 */
final class HandlerMethods {

	private static final Map<Class<?>, List<Method>> CACHE = new ConcurrentReferenceHashMap<>();

	private HandlerMethods() {
	}

	/**
	 * Return the handler methods of a class.
	 * @return all of them, or none if they all take a command or query object, and no key
	 * needs a proxy
	 */
	static List<Method> toProxy(Class<?> type) {
		return CACHE.computeIfAbsent(type, HandlerMethods::find);
	}

	static List<Method> all(Class<?> type) {
		return Stream.of(ReplicatedCommand.class, ReplicatedQuery.class)
			.flatMap((annotation) -> BeanMethod.annotatedMethods(type, annotation).stream())
			.sorted(Comparator.comparing(Method::toGenericString))
			.toList();
	}

	private static List<Method> find(Class<?> type) {
		List<Method> methods = all(type);
		if (!methods.stream().allMatch((method) -> HandlerSignature.takesObject(method, type))) {
			return methods;
		}
		// Only a proxy sees the key when another handler makes the call
		boolean keyed = methods.stream().anyMatch((method) -> HandlerSignature.takesKeyedObject(method, type));
		return (keyed && methods.stream().allMatch((method) -> ProxyTypePostProcessor.isOverridable(method, type)))
				? methods : List.of();
	}

	/**
	 * Return the method that a call reaches in the given class. For a JDK proxy, return
	 * the interface method, because the proxy's own methods have neither generic types
	 * nor parameter names.
	 */
	static Method mostSpecific(Method method, Class<?> type) {
		return Proxy.isProxyClass(type) ? method : AopUtils.getMostSpecificMethod(method, type);
	}

}
