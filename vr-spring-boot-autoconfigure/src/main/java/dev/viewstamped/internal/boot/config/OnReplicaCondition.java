package dev.viewstamped.internal.boot.config;

import dev.viewstamped.autoconfigure.VrProperties.Mode;

import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Condition that matches unless {@code vr.mode} is {@code client}. An invalid mode
 * therefore matches, and is reported when the properties are bound.
 */
public final class OnReplicaCondition extends SpringBootCondition {

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		return new ConditionOutcome(matches(context.getEnvironment()), ConditionMessage.forCondition("Local replica")
			.because("vr.mode is '" + mode(context.getEnvironment()) + "'"));
	}

	static boolean matches(Environment environment) {
		return !Mode.CLIENT.name().equalsIgnoreCase(mode(environment));
	}

	private static String mode(Environment environment) {
		return environment.getProperty("vr.mode", "replica").strip();
	}

}
