package dev.viewstamped.internal.handler.execution;

import dev.viewstamped.internal.protocol.state.StateArea;
import dev.viewstamped.internal.protocol.state.StateGrowth;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.status.QuotaAdvice;

/**
 * The refusal of a command whose changes do not fit into the state quota.
 *
 * @param quota the quota, with the size of the state before the command
 * @param growth the effect that the command would have had
 * @param excess the limit that the command would have exceeded
 */
public record QuotaRefusal(StateQuota quota, StateGrowth growth, StateQuota.Excess excess) {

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
