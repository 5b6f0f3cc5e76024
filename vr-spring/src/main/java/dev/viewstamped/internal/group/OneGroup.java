package dev.viewstamped.internal.group;

import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.template.PartitionRouter;

/**
 * {@link SeveralGroups} of an application without the module {@code vr-groups}. It
 * refuses whatever needs that module.
 */
record OneGroup(LocalGroup local) implements SeveralGroups {

	private static final String ADD_MODULE = "Add 'dev.viewstamped:vr-groups', which the starters bring, and do not exclude its auto-configuration.";

	@Override
	public void register() {
		int number = this.local.settings().links().number();
		if (number > 0) {
			throw StartupException.ofProperty("vr.groups.number", number, "the module for several groups is missing",
					ADD_MODULE);
		}
		if (this.local.service().maps().hasPartitioned()) {
			throw new StartupException(
					"The application declares a partitioned map, but the module for several groups is missing",
					ADD_MODULE);
		}
	}

	@Override
	public VrClient first() {
		return this.local.client();
	}

	@Override
	public PartitionRouter router() {
		return PartitionRouter.to(this.local.client());
	}

}
