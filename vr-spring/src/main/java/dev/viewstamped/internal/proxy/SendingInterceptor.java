package dev.viewstamped.internal.proxy;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.handler.HandlerKind;
import dev.viewstamped.internal.handler.HandlerSignature;
import dev.viewstamped.internal.map.CurrentHandler;
import dev.viewstamped.internal.spi.CandidateBean;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.core.MethodClassKey;
import org.springframework.util.ClassUtils;

/**
 * Sends the call of a handler method to the group. If the thread is already executing a
 * command or query, the call proceeds to the remaining advice and the bean instead. This
 * applies both to the replica's own invocation of the handler and to nested handler
 * calls.
 */
final class SendingInterceptor implements MethodInterceptor {

	private final Supplier<ReplicaGroup> group;

	private final Map<MethodClassKey, HandlerSignature> signatures = new ConcurrentHashMap<>();

	SendingInterceptor(Supplier<ReplicaGroup> group) {
		this.group = group;
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		ReplicaGroup group = this.group.get();
		CurrentHandler current = group.maps().handlers();
		if (current.isRunningCommand() && !group.template().validates()) {
			return invocation.proceed();
		}
		Object target = Objects.requireNonNull(invocation.getThis());
		HandlerSignature signature = signatureOf(invocation.getMethod(), target);
		if (!current.isRunning()) {
			return group.template().invoke(signature, target, invocation.getArguments());
		}
		if (signature.type().kind() == HandlerKind.COMMAND && !current.isRunningCommand()) {
			throw new IllegalStateException(("The command '%s' cannot be called inside a query or a read, which cannot "
					+ "change the state. Call it afterwards, or make the caller a @ReplicatedCommand")
				.formatted(signature.name()));
		}
		// Validate only nested calls. The outermost call was validated before it was sent
		if (!current.isExecuting(signature.name())) {
			group.template().validate(signature, target, invocation.getArguments());
		}
		return invocation.proceed();
	}

	private HandlerSignature signatureOf(Method method, Object target) {
		MethodClassKey key = new MethodClassKey(method, target.getClass());
		HandlerSignature known = this.signatures.get(key);
		return (known != null) ? known : this.signatures.computeIfAbsent(key, (_) -> inspect(method, target));
	}

	private HandlerSignature inspect(Method method, Object target) {
		CandidateBean bean = CandidateBean.of(ClassUtils.getShortNameAsProperty(method.getDeclaringClass()), target);
		return this.group.get().handlers().signatureOf(bean, HandlerMethods.mostSpecific(method, bean.type()));
	}

}
