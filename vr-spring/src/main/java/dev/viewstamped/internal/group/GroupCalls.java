package dev.viewstamped.internal.group;

import java.util.function.BiFunction;
import java.util.function.Function;

import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.handler.execution.LocalSnapshots;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.shard.model.ShardEntry;
import dev.viewstamped.internal.shard.routing.Topology;
import dev.viewstamped.internal.template.CallRouter;
import dev.viewstamped.internal.template.VrTemplate;
import org.jspecify.annotations.Nullable;

/**
 * Provides the templates with which features call the local group or other groups.
 */
public final class GroupCalls {

	private final VrTemplate template;

	private final VrTemplate localTemplate;

	private final Function<ShardEntry, VrTemplate> otherTemplates;

	private final Partitioning partitioning;

	GroupCalls(ClientLinks links, Partitioning partitioning, @Nullable LocalSnapshots snapshots,
			BiFunction<CallRouter, @Nullable LocalSnapshots, VrTemplate> templates) {
		VrClient local = links.local().calls();
		this.partitioning = partitioning;
		this.template = templates.apply(new CallRouter(local, links.first().calls(), partitioning), snapshots);
		this.localTemplate = (links.first() != links.local()) ? templates.apply(new CallRouter(local), snapshots)
				: this.template;
		this.otherTemplates = (other) -> templates.apply(new CallRouter(partitioning.links().to(other).calls()), null);
	}

	/**
	 * Return the application's template, which routes each call to the right group.
	 */
	public VrTemplate routed() {
		return this.template;
	}

	/**
	 * Return operations that send the library's calls, such as those for distributed
	 * locks, to the local group instead of group 0. In group 0, this is
	 * {@link #routed()}.
	 */
	public VrOperations local() {
		return this.localTemplate;
	}

	/**
	 * Return operations that send the library's calls to another group.
	 * @return new operations, which work as long as that group is in the directory
	 */
	public VrOperations to(ShardEntry other) {
		return this.otherTemplates.apply(other);
	}

	public Topology topology() {
		return this.partitioning.topology();
	}

	/**
	 * Start tracking the application's other groups. A client does so only on demand.
	 */
	public void followGroups() {
		this.partitioning.follow();
	}

}
