package dev.viewstamped.internal.proxy;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.handler.HandlerKind;
import dev.viewstamped.internal.handler.HandlerSignature;
import dev.viewstamped.internal.handler.MessageType;
import dev.viewstamped.internal.handler.execution.CallContext;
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
		Object target = Objects.requireNonNull(invocation.getThis());
		HandlerSignature signature = signatureOf(invocation.getMethod(), target);
		MessageType type = signature.type();
		@Nullable Object[] arguments = invocation.getArguments();
		if (!current.isRunning()) {
			// A record is sent only by VrOperations, whether or not its bean has a proxy
			return type.isArguments() ? group.template().invoke(signature, target, arguments) : invocation.proceed();
		}
		if (type.kind() == HandlerKind.COMMAND && !current.isRunningCommand()) {
			throw new IllegalStateException(("The command '%s' cannot be called inside a query or a read, which cannot "
					+ "change the state. Call it afterwards, or make the caller a @ReplicatedCommand")
				.formatted(signature.name()));
		}
		// Validate only nested calls. The outermost call was validated before it was sent
		if (group.template().validates() && !current.isExecuting(signature.name())) {
			group.template().validate(signature, target, arguments);
		}
		Object message = type.isArguments() ? arguments : arguments[0];
		return (type.key() != null && message != null)
				? ((CallContext) current.command()).join(signature, message, invocation::proceed)
				: invocation.proceed();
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
