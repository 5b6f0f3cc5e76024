package dev.viewstamped.kubernetes.autoconfigure;

import dev.viewstamped.internal.spi.boot.StatefulSetPod;

import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Condition that matches when the application runs in a Kubernetes StatefulSet and the
 * configured members are that set's first pods.
 */
final class OnStatefulSetCondition extends SpringBootCondition {

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		ConditionMessage.Builder message = ConditionMessage.forCondition("Pod of a StatefulSet");
		StatefulSetPod pod = StatefulSetPod.find(context.getEnvironment());
		if (pod == null) {
			return ConditionOutcome
				.noMatch(message.because("the pod name does not end with an ordinal, or no members are configured"));
		}
		if (pod.addresses() == null) {
			return ConditionOutcome.noMatch(message
				.because("the members " + pod.initialMembers() + " are not the pods of StatefulSet '" + pod.name().set()
						+ "' in ordinal order, starting with '" + pod.name().set() + "-0.<service>:8080'"));
		}
		return ConditionOutcome.match(message.because("this is " + pod.name()));
	}

}
