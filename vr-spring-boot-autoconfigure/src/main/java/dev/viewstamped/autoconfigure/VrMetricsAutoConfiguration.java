package dev.viewstamped.autoconfigure;

import java.util.List;

import dev.viewstamped.internal.boot.actuate.CommandTimers;
import dev.viewstamped.internal.boot.actuate.VrMeterBinder;
import dev.viewstamped.internal.boot.actuate.WarningsConfiguration;
import dev.viewstamped.internal.feature.layout.StandardLayout;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.protocol.state.OldPages;
import dev.viewstamped.internal.runtime.CallAllowance;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.spi.actuate.MeterContributor;
import dev.viewstamped.internal.spi.actuate.Meters;
import dev.viewstamped.internal.spi.platform.GroupControllers;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for replica group metrics.
 */
@AutoConfiguration(after = VrAutoConfiguration.class,
		afterName = { "org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration",
				"org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration" })
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnBean({ VrNode.class, MeterRegistry.class })
@Import(WarningsConfiguration.class)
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
	MeterBinder vrFeatureMeters(List<MeterContributor> features) {
		return (registry) -> features.forEach((feature) -> feature.bindTo(new Meters(registry)));
	}

	@Bean
	@ConditionalOnBean(ReplicaGroup.class)
	MeterContributor vrCommandMeters(ReplicaGroup group) {
		return (meters) -> {
			meters.in("bytes")
				.gauge("vr.calls.pending", "Heap that the calls of this instance take until they complete",
						group.callAllowance(), CallAllowance::usedBytes);
			if (group.hasFullReplica()) {
				bind(meters, group.service());
			}
		};
	}

	private static void bind(Meters meters, ServiceStateMachine service) {
		for (String command : service.registry().commandNames()) {
			meters.in("seconds")
				.tagged("command", command)
				.counter("vr.command.time", "Time for which this replica has executed the command as the primary",
						service, (it) -> it.registry().executedNanos(command) / 1e9);
		}
		meters.gauge("vr.command.aborted", "Aborted runs of handlers that have not returned", service,
				(it) -> it.stalledHandlers().abortedRuns());
		meters.counter("vr.state.refusals", "Commands that the state quota rejected while this replica was the primary",
				service, ServiceStateMachine::quotaRefusals);
		OldPages pages = service.oldPages();
		meters.in("bytes")
			.gauge("vr.state.old.heap", "Heap that old pages of the state took when they last had to be measured",
					pages, OldPages::residentBytes);
		meters.in("bytes")
			.gauge("vr.state.old.file", "Size of the old pages of the state in the temporary file", pages,
					OldPages::overflowBytes);
		meters.counter("vr.state.old.reads.ended",
				"Snapshots whose reads were ended for lack of room for their old pages", pages, OldPages::endedReads);
	}

}
