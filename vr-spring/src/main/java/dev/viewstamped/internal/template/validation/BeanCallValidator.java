package dev.viewstamped.internal.template.validation;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.handler.HandlerRegistry;
import dev.viewstamped.internal.handler.failure.InvalidCallException;
import dev.viewstamped.internal.map.CurrentHandler;
import dev.viewstamped.internal.map.StateView;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.support.LibraryNames;
import dev.viewstamped.internal.template.Call;
import dev.viewstamped.internal.template.CallValidator;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.ValidationException;
import jakarta.validation.Validator;
import jakarta.validation.metadata.MethodDescriptor;
import org.jspecify.annotations.Nullable;

import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.validation.annotation.Validated;

/**
 * {@link CallValidator} for Bean Validation. It applies the groups of {@link Validated},
 * but does not need that annotation. Validators have no access to the replicated state,
 * because it may change before the command runs.
 */
public final class BeanCallValidator implements CallValidator {

	private static final StateView NO_STATE = new StateView((map) -> {
		throw new StateAccessException(map);
	}, 0, Versions.FIRST);

	private final Supplier<Validator> validator;

	private final HandlerRegistry registry;

	private final CurrentHandler handlers;

	/** Cached constraints, keyed by handler method or by command or query class. */
	private final Map<Object, Constraints> constraints = new ConcurrentHashMap<>();

	private final ScopedValue<Boolean> validating = ScopedValue.newInstance();

	/**
	 * Create a validator, and inspect the constraints of the local handlers.
	 * @param validator supplies the validator, which an application without commands and
	 * queries of its own never needs
	 * @throws StartupException if a constraint is declared incorrectly
	 */
	public BeanCallValidator(Supplier<Validator> validator, HandlerRegistry registry, CurrentHandler handlers) {
		this.validator = validator;
		this.registry = registry;
		this.handlers = handlers;
	}

	@Override
	public void checkHandlers() {
		for (Handler handler : this.registry.applicationHandlers()) {
			try {
				inspect(handler);
			}
			catch (ValidationException ex) {
				throw new StartupException("The constraints of %s are invalid: %s".formatted(handler, ex.getMessage()),
						"Correct them. If the method implements an interface, put its constraints there.");
			}
		}
	}

	private void inspect(Handler handler) {
		if (handler.type().isArguments()) {
			constraintsOf(handler.signature().method(), handler.beanType());
		}
		else {
			constraintsOf(handler.type().messageClass());
		}
	}

	@Override
	public @Nullable RuntimeException findViolations(Call call) {
		if (call.name().startsWith(LibraryNames.PREFIX)) {
			return null;
		}
		Method method = call.method();
		Object target = call.target();
		if (method == null || target == null) {
			Constraints found = constraintsOf(call.message().getClass());
			return found.any() ? run(() -> this.validator.get().validate(call.message(), found.groups())) : null;
		}
		Constraints found = constraintsOf(method, target.getClass());
		return found.any() ? run(() -> this.validator.get()
			.forExecutables()
			.validateParameters(target, method, (Object[]) call.message(), found.groups())) : null;
	}

	@Override
	public boolean isValidating() {
		return this.validating.orElse(false);
	}

	private @Nullable RuntimeException run(Supplier<Set<ConstraintViolation<Object>>> validation) {
		boolean sending = isValidating() || !this.handlers.isRunning();
		try {
			Set<ConstraintViolation<Object>> violations = ScopedValue.where(this.validating, sending)
				.call(() -> this.handlers.read(NO_STATE, validation::get));
			return violations.isEmpty() ? null : new InvalidCallException(violations);
		}
		catch (ValidationException ex) {
			throw (NestedExceptionUtils.getRootCause(ex) instanceof StateAccessException access) ? access : ex;
		}
	}

	private Constraints constraintsOf(Class<?> messageClass) {
		Constraints known = this.constraints.get(messageClass);
		return (known != null) ? known : this.constraints.computeIfAbsent(messageClass, (_) -> {
			Handler handler = this.registry.commandOf(messageClass);
			handler = (handler != null) ? handler : this.registry.queryOf(messageClass);
			return new Constraints(this.validator.get().getConstraintsForClass(messageClass).isBeanConstrained(),
					(handler != null) ? groupsOf(handler.signature().method(), handler.beanType()) : new Class<?>[0]);
		});
	}

	private Constraints constraintsOf(Method method, Class<?> beanType) {
		Constraints known = this.constraints.get(method);
		return (known != null) ? known : this.constraints.computeIfAbsent(method, (_) -> {
			MethodDescriptor descriptor = this.validator.get()
				.getConstraintsForClass(beanType)
				.getConstraintsForMethod(method.getName(), method.getParameterTypes());
			return new Constraints(descriptor != null && descriptor.hasConstrainedParameters(),
					groupsOf(method, beanType));
		});
	}

	private static Class<?>[] groupsOf(Method method, Class<?> beanType) {
		Validated validated = AnnotationUtils.findAnnotation(method, Validated.class);
		validated = (validated != null) ? validated : AnnotationUtils.findAnnotation(beanType, Validated.class);
		return (validated != null) ? validated.value() : new Class<?>[0];
	}

	private record Constraints(boolean any, Class<?>[] groups) {
	}

	@SuppressWarnings("serial")
	private static final class StateAccessException extends IllegalStateException {

		StateAccessException(String map) {
			super(("A validator cannot read '%s', because the state may change before the handler runs. "
					+ "Check the state in the handler, and throw an exception there")
				.formatted(map));
		}

	}

}
