package dev.viewstamped.internal.shard.model;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.internal.handler.execution.Deferral;

import org.springframework.util.StringUtils;

/**
 * Thrown when a group has answered a {@link ShardMessage} with a {@link Deferral}.
 */
@SuppressWarnings("serial")
public final class DeferredException extends CommandRejectedException {

	private final transient Deferral deferral;

	public DeferredException(Deferral deferral) {
		super(StringUtils.capitalize(deferral.reason()), deferral.kind() != Deferral.Kind.REPLACED);
		this.deferral = deferral;
	}

	public Deferral deferral() {
		return this.deferral;
	}

}
