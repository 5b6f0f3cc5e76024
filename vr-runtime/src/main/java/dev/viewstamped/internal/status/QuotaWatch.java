package dev.viewstamped.internal.status;

import java.util.HashSet;
import java.util.Set;

import dev.viewstamped.internal.protocol.state.StateArea;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.StateQuota.Usage;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Logs when the replicated state approaches its size quota, or one area of the state
 * approaches its share of that quota. Also logs when usage has dropped again.
 */
final class QuotaWatch {

	/**
	 * The usage below which a warning is cleared. It is lower than the warning threshold,
	 * so that usage hovering around that threshold is logged only once.
	 */
	private static final int RECOVERED_PERCENT = 70;

	private final Log log;

	private final Set<@Nullable StateArea> warned = new HashSet<>();

	QuotaWatch(Log log) {
		this.log = log;
	}

	void accept(String node, StateQuota quota) {
		for (Usage usage : quota.usages()) {
			if (usage.percent() >= Usage.WARNING_PERCENT && this.warned.add(usage.share())) {
				this.log.warn(node + ": " + usage.describe() + ". " + advice(usage.share(), quota));
			}
			else if (usage.percent() < RECOVERED_PERCENT && this.warned.remove(usage.share())) {
				this.log.info(node + ": " + usage.describe() + " and has free capacity again");
			}
		}
	}

	private static String advice(@Nullable StateArea share, StateQuota quota) {
		if (share == null) {
			return "Once the quota is reached, commands that grow the state are rejected. "
					+ QuotaAdvice.of(quota.source());
		}
		return "Once the limit is reached, %s. To add capacity, increase vr.limits.state-shares.%s or the quota"
			.formatted(share.consequence(), share.label());
	}

}
