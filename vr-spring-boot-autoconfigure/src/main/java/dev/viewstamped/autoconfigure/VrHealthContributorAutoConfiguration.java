package dev.viewstamped.autoconfigure;

import dev.viewstamped.internal.boot.actuate.CatchUpReadiness;
import dev.viewstamped.internal.boot.actuate.MapWarnings;
import dev.viewstamped.internal.boot.actuate.ReadinessCheck;
import dev.viewstamped.internal.boot.actuate.ReadinessGroupCheck;
import dev.viewstamped.internal.boot.actuate.ReadinessGroupMember;
import dev.viewstamped.internal.boot.actuate.VrHealthIndicator;
import dev.viewstamped.internal.boot.actuate.Warnings;
import dev.viewstamped.internal.boot.actuate.WarningsConfiguration;
import dev.viewstamped.internal.boot.context.GroupReadyPublisher;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.spi.platform.BootstrapGuard;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroupsPostProcessor;
import org.springframework.boot.health.application.ReadinessStateHealthIndicator;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.AvailabilityProbesAutoConfiguration;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.registry.HealthContributorRegistry;
import org.springframework.boot.health.registry.ReactiveHealthContributorRegistry;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for {@link VrHealthIndicator}. The
 * indicator is added to the readiness group unless the user configures that group's
 * members. Runs after the auto-configuration that creates the readiness group.
 */
@AutoConfiguration(after = { AvailabilityProbesAutoConfiguration.class, VrAutoConfiguration.class })
@ConditionalOnClass({ HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class })
@ConditionalOnBean(VrNode.class)
@Import(WarningsConfiguration.class)
public final class VrHealthContributorAutoConfiguration {

	@Bean
	@ConditionalOnEnabledHealthIndicator("vr")
	@ConditionalOnMissingBean(name = "vrHealthIndicator")
	VrHealthIndicator vrHealthIndicator(VrNode node, ObjectProvider<BootstrapGuard> guards,
			ObjectProvider<ReplicaGroup> groups, Warnings warnings) {
		ReplicaGroup group = groups.getIfAvailable();
		GroupReadyPublisher ready = (group != null) ? group.extension(GroupReadyPublisher.class).orElse(null) : null;
		MapWarnings maps = (group != null && group.hasFullReplica()) ? new MapWarnings(group) : null;
		return new VrHealthIndicator(node, guards.orderedStream().toList(), () -> obstacle(node, maps, ready),
				warnings);
	}

	/**
	 * Replace Spring Boot's readiness indicator, if any, with {@link CatchUpReadiness}.
	 */
	@Bean
	static BeanPostProcessor vrCatchUpReadiness(ObjectProvider<ReplicaGroup> groups,
			ObjectProvider<ApplicationAvailability> availability) {
		return new BeanPostProcessor() {

			@Override
			public Object postProcessAfterInitialization(Object bean, String name) {
				ReplicaGroup group = (bean.getClass() == ReadinessStateHealthIndicator.class) ? groups.getIfAvailable()
						: null;
				if (group == null || !group.hasFullReplica()) {
					return bean;
				}
				GroupReadyPublisher ready = group.extension(GroupReadyPublisher.class).orElseThrow();
				MapWarnings maps = new MapWarnings(group);
				return new CatchUpReadiness(availability.getObject(), group,
						() -> (group.monitor().status().available() || (ready.wasAvailable() && hasLog(group.node())))
								&& obstacle(group.node(), maps, ready) == null);
			}

		};
	}

	/**
	 * A replica that has resumed from its directory may be available, and then join
	 * again.
	 */
	private static boolean hasLog(VrNode node) {
		ReplicaReport replica = node.report().replica();
		return replica != null && replica.status().hasLog();
	}

	private static @Nullable String obstacle(VrNode node, @Nullable MapWarnings maps,
			@Nullable GroupReadyPublisher ready) {
		ReplicaReport replica = node.report().replica();
		if (replica != null && replica.awaitsVote()) {
			return "The group lacks a voter, is about to lose one, or has yet to take this standby back. Once its application is ready, it waits for that, in memory mode for up to 10 s";
		}
		String ofMaps = (maps != null) ? maps.obstacle() : null;
		return (ofMaps != null || ready == null) ? ofMaps : ready.obstacle();
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(HealthEndpointGroups.class)
	static class EligibilityConfiguration {

		@Bean
		ReadinessCheck vrReadinessCheck(ObjectProvider<HealthEndpointGroups> groups,
				ObjectProvider<HealthContributorRegistry> registry) {
			return () -> groups.stream().allMatch((it) -> new ReadinessGroupCheck(it, registry.getObject()).passes());
		}

		@Configuration(proxyBeanMethods = false)
		@ConditionalOnClass(name = "reactor.core.publisher.Mono")
		static class ReactiveConfiguration {

			@Bean
			ReadinessCheck vrReactiveReadinessCheck(ObjectProvider<HealthEndpointGroups> groups,
					ObjectProvider<ReactiveHealthContributorRegistry> registries) {
				return () -> groups.stream()
					.allMatch((it) -> registries.stream()
						.allMatch((registry) -> new ReadinessGroupCheck(it, registry.asHealthContributors()).passes()));
			}

		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(HealthEndpointGroupsPostProcessor.class)
	@ConditionalOnEnabledHealthIndicator("vr")
	@Conditional(OnDefaultReadinessGroup.class)
	static class ReadinessConfiguration {

		@Bean
		static ReadinessGroupMember vrReadinessGroupMember() {
			return new ReadinessGroupMember();
		}

	}

	/**
	 * Matches unless the members of the readiness group are configured, in any list
	 * syntax.
	 */
	static class OnDefaultReadinessGroup extends SpringBootCondition {

		private static final String GROUP = "management.endpoint.health.group.readiness";

		@Override
		public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
			ConditionMessage.Builder message = ConditionMessage.forCondition("Default readiness group");
			Binder binder = Binder.get(context.getEnvironment());
			for (String property : new String[] { GROUP + ".include", GROUP + ".exclude" }) {
				if (binder.bind(property, Bindable.setOf(String.class)).isBound()) {
					return ConditionOutcome.noMatch(message.found("property").items(property));
				}
			}
			return ConditionOutcome.match(message.because("its members are not configured"));
		}

	}

}
