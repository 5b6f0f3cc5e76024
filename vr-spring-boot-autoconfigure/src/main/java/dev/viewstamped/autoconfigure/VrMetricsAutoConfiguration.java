package dev.viewstamped.autoconfigure;

import java.util.List;

import dev.viewstamped.internal.boot.actuate.CommandTimers;
import dev.viewstamped.internal.boot.actuate.FeatureMeters;
import dev.viewstamped.internal.boot.actuate.VrMeterBinder;
import dev.viewstamped.internal.boot.feature.MapMeters;
import dev.viewstamped.internal.feature.layout.StandardLayout;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.spi.platform.GroupControllers;
import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for replica group metrics.
 */
@AutoConfiguration(after = VrAutoConfiguration.class,
		afterName = { "org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration",
				"org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration" })
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnBean({ VrNode.class, MeterRegistry.class })
public final class VrMetricsAutoConfiguration {

	@Bean
	CommandTimers vrCommandTimers(ObjectProvider<MeterRegistry> registry) {
		return new CommandTimers(registry::getObject);
	}

	@Bean
	VrMeterBinder vrMeterBinder(VrNode node, ObjectProvider<GroupControllers> controllers,
			ObjectProvider<ReplicaGroup> group) {
		ReplicaGroup own = group.getIfAvailable();
		return new VrMeterBinder(node, controllers.getIfAvailable(() -> List::of),
				(own != null) ? own.settings().layout() : StandardLayout.DEFAULT);
	}

	@Bean
	@ConditionalOnBean(ReplicaGroup.class)
	FeatureMeters vrFeatureMeters(ReplicaGroup group) {
		return new FeatureMeters(group);
	}

	@Bean
	@ConditionalOnBean(ReplicaGroup.class)
	MapMeters vrMapMeters(ReplicaGroup group) {
		return new MapMeters(group);
	}

}
