package dev.viewstamped.internal.handler.execution;

import dev.viewstamped.internal.protocol.state.StateArea;
import dev.viewstamped.internal.protocol.state.StateGrowth;
import dev.viewstamped.internal.protocol.state.StateQuota;
import org.jspecify.annotations.Nullable;
import dev.viewstamped.internal.status.QuotaAdvice;

/**
 * The refusal of a command whose changes do not fit into the state quota.
 *
 * @param quota the quota, with the size of the state before the command
 * @param growth the effect that the command would have had
 * @param excess the limit that the command would have exceeded
 * @param listener the outbox listener, if the limit is that of one of its ordering keys
 */
public record QuotaRefusal(StateQuota quota, StateGrowth growth, StateQuota.Excess excess, @Nullable String listener) {

	public QuotaRefusal(StateQuota quota, StateGrowth growth, StateQuota.Excess excess) {
		this(quota, growth, excess, null);
	}

	/**
	 * Return whether the full share holds work, such as events or timers, and therefore
	 * drains by itself.
	 */
	public boolean isRetryable() {
		StateArea share = this.excess.share();
		return share != null && share.reserve() == StateArea.Reserve.ON_REMOVAL;
	}

	/**
	 * Describe the refusal and the remedy.
	 * @param command the name of the command
	 */
	public String message(String command) {
		if (this.listener != null) {
			return ("The command '%s' was rejected because the pending events of one of its keys take half of the "
					+ "'outbox' share of the replicated state. Nothing was changed. "
					+ "Fix the listener '%s' for the key that /actuator/vr/events shows")
				.formatted(command, this.listener);
		}
		StateArea share = this.excess.share();
		if (share == null) {
			return ("The command '%s' was rejected because the replicated state is full: it has %s bytes, its quota "
					+ "is %s, and the command would add %s. Nothing was changed. %s")
				.formatted(command, this.quota.used().totalBytes(), this.quota.quotaBytes(),
						this.growth.size().totalBytes(), QuotaAdvice.of(this.quota.source()));
		}
		return ("The command '%1$s' was rejected because the '%2$s' share of the replicated state is full: it has "
				+ "%3$s bytes, its limit is %4$s, and the command would add %5$s. Nothing was changed. "
				+ "%6$s, or increase vr.limits.state-shares.%2$s or the quota")
			.formatted(command, share.label(), this.quota.used().bytes(share), this.quota.limitBytes(share),
					this.growth.size().bytes(share), share.remedy());
	}

}
