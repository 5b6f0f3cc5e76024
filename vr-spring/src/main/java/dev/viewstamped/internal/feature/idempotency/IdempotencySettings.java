package dev.viewstamped.internal.feature.idempotency;

import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The settings of the {@link IdempotencyStore}. Those of the current primary apply.
 *
 * @param retention how long a successful call is remembered
 * @param maxBytes the size of the store at which new keys are refused, or {@code null} to
 * derive it from the state quota
 * @param scopeHeaders the headers that are part of the scope of every key
 */
public record IdempotencySettings(Duration retention, @Nullable Long maxBytes, List<String> scopeHeaders) {

	/** The settings that apply if no property is set. */
	public static final IdempotencySettings DEFAULT = new IdempotencySettings(Duration.ofHours(24), null, List.of());

	private static final int QUOTA_PER_STORE = 4;

	/**
	 * Return the size of the store at which new keys are refused.
	 * @param quotaBytes the state quota of the group
	 */
	public long limitBytes(long quotaBytes) {
		return (this.maxBytes != null) ? this.maxBytes : quotaBytes / QUOTA_PER_STORE;
	}

}
