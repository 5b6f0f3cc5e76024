package dev.viewstamped.internal.proxy;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.Map;

import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.handler.BeanMethod;
import dev.viewstamped.internal.handler.HandlerSignature;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.template.VrTemplate;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.util.ReflectionUtils;

/**
 * Creates the proxy of an interface whose handlers are implemented in another
 * application.
 */
public final class ServiceProxyFactoryBean<T> implements FactoryBean<T> {

	private static final String BEAN_NAME_PREFIX = "vrServiceProxy#";

	private final Class<T> type;

	private final VrTemplate template;

	private final Map<Method, HandlerSignature> signatures = new HashMap<>();

	private final T proxy;

	public ServiceProxyFactoryBean(Class<T> type, ReplicaGroup group) {
		this.type = type;
		this.template = group.template();
		this.proxy = type
			.cast(new ProxyFactory(type, (MethodInterceptor) this::invoke).getProxy(type.getClassLoader()));
		CandidateBean bean = new CandidateBean(beanNameOf(type), type, () -> true, this::getObject);
		for (Method method : type.getMethods()) {
			if (HandlerSignature.isHandler(method) && !method.isBridge()) {
				this.signatures.put(method, group.handlers().signatureOf(bean, method));
			}
			else if (Modifier.isAbstract(method.getModifiers()) && !ReflectionUtils.isObjectMethod(method)) {
				throw new BeanMethod(bean, method, "sent to the group").invalid("it is not a handler",
						"Annotate it with @ReplicatedCommand or @ReplicatedQuery, or make it a default method");
			}
		}
	}

	public static String beanNameOf(Class<?> type) {
		return BEAN_NAME_PREFIX + type.getName();
	}

	/**
	 * Return whether a bean is a service proxy, whose annotated methods only send calls
	 * and must not be registered as handlers.
	 */
	public static boolean isProxy(CandidateBean bean) {
		return bean.name().startsWith(BEAN_NAME_PREFIX);
	}

	private @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		Method method = invocation.getMethod();
		HandlerSignature signature = this.signatures.get(method);
		if (signature != null) {
			return this.template.invoke(signature, this.proxy, invocation.getArguments());
		}
		if (ReflectionUtils.isToStringMethod(method)) {
			return "Replicated service proxy for " + this.type.getName();
		}
		// Call the default method by handle, since invokeDefault needs a public interface
		return MethodHandles.privateLookupIn(method.getDeclaringClass(), MethodHandles.lookup())
			.unreflectSpecial(method, method.getDeclaringClass())
			.asFixedArity()
			.bindTo(this.proxy)
			.invokeWithArguments(invocation.getArguments());
	}

	@Override
	public T getObject() {
		return this.proxy;
	}

	@Override
	public Class<T> getObjectType() {
		return this.type;
	}

}
