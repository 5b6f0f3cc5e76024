package dev.viewstamped.internal.boot.config;

import dev.viewstamped.autoconfigure.VrProperties.Mode;

import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Condition that matches unless {@code vr.mode} is {@code client}. An invalid mode
 * therefore matches, and is reported when the properties are bound.
 */
public final class OnReplicaCondition extends SpringBootCondition {

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		String mode = context.getEnvironment().getProperty("vr.mode", "replica");
		return new ConditionOutcome(!Mode.CLIENT.name().equalsIgnoreCase(mode.strip()),
				ConditionMessage.forCondition("Local replica").because("vr.mode is '" + mode + "'"));
	}

}
