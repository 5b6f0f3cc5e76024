package dev.viewstamped.internal.proxy;

import java.lang.reflect.Method;
import java.util.List;
import java.util.function.Supplier;

import dev.viewstamped.CommandContext;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.handler.BeanMethod;
import dev.viewstamped.internal.handler.HandlerSignature;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.spi.StartupException;

import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.core.PriorityOrdered;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Advisor that turns the call of a handler method into a command or query for the group.
 * It precedes all other advice, so that advice runs on the replica that executes the
 * handler, and not at the caller.
 */
@SuppressWarnings("serial")
public final class HandlerAdvisor extends StaticMethodMatcherPointcutAdvisor implements PriorityOrdered {

	/**
	 * Create an advisor.
	 * @param group supplies the group at the first call, because advisors are created
	 * before ordinary beans can be
	 */
	public HandlerAdvisor(Supplier<ReplicaGroup> group) {
		super(new SendingInterceptor(SingletonSupplier.of(group)::obtain));
		setClassFilter((type) -> !HandlerMethods.toProxy(type).isEmpty());
		setOrder(HIGHEST_PRECEDENCE);
	}

	@Override
	public boolean matches(Method method, Class<?> targetClass) {
		Method specific = HandlerMethods.mostSpecific(method, targetClass);
		// Calls that take a CommandContext are never sent, but their key must be honored
		return HandlerSignature.isHandler(specific)
				&& (!List.of(method.getParameterTypes()).contains(CommandContext.class)
						|| HandlerSignature.takesKeyedObject(specific, targetClass));
	}

	/**
	 * Move this advisor to the front of a bean's proxy. Post-processors, such as the one
	 * for {@code @ConcurrencyLimit}, put their advice first regardless of any order. That
	 * advice would then run twice, for the caller and for the handler.
	 * @param bean a bean, which is created only if it needs a proxy
	 * @throws StartupException if the bean needs a proxy and has none
	 */
	public void takeFirstPlace(CandidateBean bean) {
		List<Method> methods = HandlerMethods.toProxy(bean.type());
		if (methods.isEmpty() || bean.replaced()) {
			return;
		}
		Object instance = bean.instance().get();
		if (instance instanceof Advised proxy && !proxy.isFrozen()) {
			if (proxy.indexOf((Advisor) this) != 0) {
				proxy.removeAdvisor(this);
				proxy.addAdvisor(0, this);
			}
		}
		else if (!AopUtils.isAopProxy(instance) && !isMock(instance)) {
			throw new BeanMethod(bean, methods.getFirst(), "a handler").invalid(
					"its bean has no proxy, so a call would not be sent to the group",
					"Let Spring create the bean, and do not inject it into a BeanPostProcessor or an advisor, "
							+ "except through an ObjectProvider");
		}
	}

	/**
	 * Return whether a bean is a Mockito mock, which needs no proxy to receive calls.
	 */
	private static boolean isMock(Object instance) {
		String name = "org.mockito.Mockito";
		ClassLoader loader = instance.getClass().getClassLoader();
		if (!ClassUtils.isPresent(name, loader)) {
			return false;
		}
		Method inspect = ClassUtils.getMethod(ClassUtils.resolveClassName(name, loader), "mockingDetails",
				Object.class);
		return Boolean.TRUE.equals(ReflectionUtils.invokeMethod(ClassUtils.getMethod(inspect.getReturnType(), "isMock"),
				ReflectionUtils.invokeMethod(inspect, null, instance)));
	}

}
