package dev.viewstamped.internal.proxy;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.internal.handler.BeanMethod;
import dev.viewstamped.internal.handler.HandlerSignature;
import dev.viewstamped.internal.spi.CandidateBean;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.MergedBeanDefinitionPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.KotlinDetector;
import org.springframework.util.ClassUtils;

/**
 * Selects a JDK or CGLIB proxy for a bean if only that type can intercept its handlers,
 * and fails startup if neither can. Other beans get the application's default type.
 */
public final class ProxyTypePostProcessor implements MergedBeanDefinitionPostProcessor, SmartInitializingSingleton {

	private final ConfigurableListableBeanFactory beanFactory;

	public ProxyTypePostProcessor(ConfigurableListableBeanFactory beanFactory) {
		this.beanFactory = beanFactory;
	}

	@Override
	public void postProcessMergedBeanDefinition(RootBeanDefinition merged, Class<?> beanType, String beanName) {
		Class<?> type = ClassUtils.getUserClass(beanType);
		List<Method> methods = HandlerMethods.toProxy(type);
		if (methods.isEmpty() || !this.beanFactory.containsBeanDefinition(beanName)) {
			return;
		}
		BeanDefinition definition = this.beanFactory.getBeanDefinition(beanName);
		boolean inInterfaces = methods.stream().allMatch((method) -> isInInterface(method, type));
		Method blocked = methods.stream().filter((method) -> obstacle(method, type) != null).findFirst().orElse(null);
		if (blocked == null) {
			if (!inInterfaces) {
				definition.setAttribute(AutoProxyUtils.PRESERVE_TARGET_CLASS_ATTRIBUTE, true);
			}
		}
		else if (inInterfaces) {
			definition.setAttribute(AutoProxyUtils.EXPOSED_INTERFACES_ATTRIBUTE,
					AutoProxyUtils.ALL_INTERFACES_ATTRIBUTE_VALUE);
		}
		else {
			Obstacle obstacle = Objects.requireNonNull(obstacle(blocked, type));
			CandidateBean bean = new CandidateBean(beanName, type, merged::isSingleton,
					() -> this.beanFactory.getBean(beanName));
			throw new BeanMethod(bean, blocked, "a handler")
				.invalid("its calls are sent by a proxy, but " + obstacle.reason(), obstacle.action());
		}
	}

	/**
	 * Refuse a bean whose key no proxy can see, if another bean's command may call it.
	 */
	@Override
	public void afterSingletonsInstantiated() {
		for (String name : this.beanFactory.getSingletonNames()) {
			Class<?> type = typeOf(name);
			List<Method> keyed = HandlerMethods.toProxy(type).isEmpty() ? HandlerMethods.all(type)
				.stream()
				.filter((method) -> HandlerSignature.takesKeyedObject(method, type))
				.toList() : List.of();
			String caller = keyed.isEmpty() ? null : commandBeanThatUses(name, new HashSet<>(Set.of(name)));
			if (caller != null) {
				throw new BeanMethod(new CandidateBean(name, type, () -> true, () -> this.beanFactory.getBean(name)),
						keyed.getFirst(), "a handler")
					.invalid(
							"its bean cannot have a proxy, so a call from a command of the bean '%s' would ignore its idempotency key"
								.formatted(caller),
							"Remove 'final' from the class and its handlers, or declare them 'open' in Kotlin");
			}
		}
	}

	private @Nullable String commandBeanThatUses(String name, Set<String> seen) {
		return Stream.of(this.beanFactory.getDependentBeans(name))
			.filter(seen::add)
			.map((user) -> BeanMethod.annotatedMethods(typeOf(user), ReplicatedCommand.class).isEmpty()
					? commandBeanThatUses(user, seen) : user)
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(null);
	}

	private Class<?> typeOf(String name) {
		Object bean = this.beanFactory.getSingleton(name);
		return (bean != null) ? AopProxyUtils.ultimateTargetClass(bean) : Object.class;
	}

	private static boolean isInInterface(Method method, Class<?> type) {
		return ClassUtils.getAllInterfacesForClassAsSet(type)
			.stream()
			.flatMap((declaring) -> Stream.of(declaring.getMethods()))
			.anyMatch((declared) -> HandlerMethods.mostSpecific(declared, type).equals(method));
	}

	static boolean isOverridable(Method method, Class<?> type) {
		return (method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) == 0 && obstacle(method, type) == null;
	}

	/**
	 * Return why a subclass cannot override the method, or {@code null} if it can.
	 */
	private static @Nullable Obstacle obstacle(Method method, Class<?> type) {
		int modifiers = method.getModifiers();
		String open = KotlinDetector.isKotlinType(type)
				? "Declare the class and its handlers 'open', or use the kotlin-spring compiler plugin" : null;
		if (Modifier.isFinal(type.getModifiers()) || type.isSealed()) {
			return new Obstacle("its class is final or sealed", Objects.requireNonNullElse(open,
					"Remove 'final' or 'sealed' from the class, or declare its handlers in an interface"));
		}
		if (Stream.of(type.getDeclaredConstructors()).allMatch((each) -> Modifier.isPrivate(each.getModifiers()))) {
			return new Obstacle("its class has only private constructors", "Remove 'private' from a constructor");
		}
		if (Modifier.isFinal(modifiers)) {
			return new Obstacle("it is final", Objects.requireNonNullElse(open, "Remove 'final' from the method"));
		}
		boolean visible = Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers)
				|| method.getDeclaringClass().getPackageName().equals(type.getPackageName());
		return visible ? null
				: new Obstacle("it is not visible in the package of " + type.getName(), "Make the method public");
	}

	private record Obstacle(String reason, String action) {
	}

}
