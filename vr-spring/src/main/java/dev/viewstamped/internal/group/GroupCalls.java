package dev.viewstamped.internal.group;

import java.util.function.BiFunction;
import java.util.function.Function;

import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.handler.execution.LocalSnapshots;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.template.CallRouter;
import dev.viewstamped.internal.template.VrTemplate;
import org.jspecify.annotations.Nullable;

/**
 * Provides the templates with which features call the local group or other groups.
 */
public final class GroupCalls {

	private final VrTemplate template;

	private final VrTemplate localTemplate;

	private final Function<VrClient, VrTemplate> otherTemplates;

	private final SeveralGroups groups;

	GroupCalls(VrClient local, SeveralGroups groups, @Nullable LocalSnapshots snapshots,
			BiFunction<CallRouter, @Nullable LocalSnapshots, VrTemplate> templates) {
		this.groups = groups;
		this.template = templates.apply(new CallRouter(local, groups.first(), groups.router(), groups::isActive),
				snapshots);
		this.localTemplate = (groups.first() != local) ? templates.apply(new CallRouter(local), snapshots)
				: this.template;
		this.otherTemplates = (other) -> templates.apply(new CallRouter(other), null);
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
	public VrOperations to(SeveralGroups.Group other) {
		return this.otherTemplates.apply(other.client().get());
	}

	public SeveralGroups groups() {
		return this.groups;
	}

}
