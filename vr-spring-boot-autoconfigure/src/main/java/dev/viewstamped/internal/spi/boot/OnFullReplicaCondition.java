package dev.viewstamped.internal.spi.boot;

import java.util.Objects;
import java.util.stream.Stream;

import dev.viewstamped.autoconfigure.VrProperties.Mode;

import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Condition that matches unless {@code vr.mode} is {@code client} or {@code witness}.
 */
public final class OnFullReplicaCondition extends SpringBootCondition {

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		Binder binder = Binder.get(context.getEnvironment());
		return new ConditionOutcome(matches(binder),
				ConditionMessage.forCondition("Full replica").because("vr.mode is '" + mode(binder) + "'"));
	}

	/**
	 * Evaluate the condition before there is a context.
	 * @return whether the application runs a replica with handlers
	 */
	public static boolean matches(Binder binder) {
		return Stream.of(Mode.CLIENT, Mode.WITNESS).map(Mode::name).noneMatch(mode(binder)::equalsIgnoreCase);
	}

	private static String mode(Binder binder) {
		return Objects.requireNonNullElse(binder.bind("vr.mode", String.class).orElse(null), "replica").strip();
	}

}
