package dev.viewstamped.internal.proxy;

import java.lang.reflect.Method;
import java.util.Set;

import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.internal.handler.BeanMethod;
import dev.viewstamped.internal.handler.execution.CallContext;
import dev.viewstamped.internal.handler.execution.RollbackScope;
import dev.viewstamped.internal.map.CurrentHandler;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.spi.StartupException;
import org.aopalliance.intercept.MethodInterceptor;

import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * Advisor that runs the rest of a command handler's advice, and the method itself, in the
 * command's {@link RollbackScope}. It is added before and after every other advice,
 * because any advice may catch and hide an exception.
 */
@SuppressWarnings("serial")
public final class RollbackAdvisor extends StaticMethodMatcherPointcutAdvisor {

	public RollbackAdvisor(CurrentHandler current) {
		super((MethodInterceptor) (invocation) -> current.isRunningCommand()
				? ((CallContext) current.command()).rollback().run(invocation::proceed) : invocation.proceed());
	}

	@Override
	public boolean matches(Method method, Class<?> targetClass) {
		return AnnotatedElementUtils.hasAnnotation(HandlerMethods.mostSpecific(method, targetClass),
				ReplicatedCommand.class);
	}

	/**
	 * Add this advisor to each proxy of a bean that has command handlers.
	 * @throws StartupException if a proxy cannot be changed
	 */
	public void surroundAdvice(CandidateBean bean) {
		Set<Method> commands = BeanMethod.annotatedMethods(bean.type(), ReplicatedCommand.class);
		Object layer = commands.isEmpty() ? null : bean.instance().get();
		for (; layer != null && AopUtils.isAopProxy(layer); layer = AopProxyUtils.getSingletonTarget(layer)) {
			if (!(layer instanceof Advised proxy) || proxy.isFrozen()) {
				throw new BeanMethod(bean, commands.iterator().next(), "a handler").invalid(
						"its bean has a frozen or opaque proxy, whose advice could hide that the handler has failed",
						"Create the proxy without 'frozen' and 'opaque'");
			}
			for (int position = proxy.getAdvisorCount(); position > 0; position--) {
				proxy.addAdvisor(position, this);
			}
			if (proxy.getAdvisorCount() == 0 || !(proxy.getAdvisors()[0] instanceof HandlerAdvisor)) {
				proxy.addAdvisor(0, this);
			}
		}
	}

}
