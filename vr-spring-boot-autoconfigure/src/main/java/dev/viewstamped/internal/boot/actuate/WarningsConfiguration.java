package dev.viewstamped.internal.boot.actuate;

import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.runtime.VrNode;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Configuration of the {@link Warnings}, which health and the meters share.
 */
@Configuration(proxyBeanMethods = false)
public final class WarningsConfiguration {

	@Bean
	Warnings vrWarnings(VrNode node, ObjectProvider<ReplicaGroup> group) {
		return new Warnings(node, group.getIfAvailable());
	}

}
