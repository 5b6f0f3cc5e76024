package dev.viewstamped.internal.shard;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.internal.handler.execution.Deferral;

import org.springframework.util.StringUtils;

/**
 * Thrown when a group has answered a {@link ShardMessage} with a {@link Deferral}.
 */
@SuppressWarnings("serial")
final class DeferredException extends CommandRejectedException {

	private final transient Deferral deferral;

	DeferredException(Deferral deferral) {
		super(StringUtils.capitalize(deferral.reason()), deferral.kind() != Deferral.Kind.REPLACED);
		this.deferral = deferral;
	}

	Deferral deferral() {
		return this.deferral;
	}

}
