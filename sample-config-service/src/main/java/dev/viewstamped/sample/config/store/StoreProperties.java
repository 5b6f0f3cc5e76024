package dev.viewstamped.sample.config.store;

import dev.viewstamped.autoconfigure.VrProperties;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.Assert;
import org.springframework.util.unit.DataSize;

/**
 * Bounds of the history and the audit log. Those of the current primary apply.
 *
 * @param history The bounds of the history.
 * @param audit The bounds of the audit log.
 */
@ConfigurationProperties("config")
record StoreProperties(@DefaultValue HistoryBounds history, @DefaultValue AuditBounds audit) {

	/**
	 * Return the configured size, or else a part of the state quota. The default quota is
	 * at least a fifth of a replica's heap.
	 */
	static long maxBytes(@Nullable DataSize configured, int partsOfQuota, VrProperties vr) {
		if (configured != null) {
			return configured.toBytes();
		}
		DataSize quota = vr.limits().stateSize();
		int replicas = (vr.members().isEmpty() && vr.join().isEmpty()) ? Math.max(1, vr.embedded().replicas()) : 1;
		return ((quota != null) ? quota.toBytes() : Runtime.getRuntime().maxMemory() / 5 / replicas) / partsOfQuota;
	}

	private static void requirePositive(String property, @Nullable DataSize size) {
		Assert.isTrue(size == null || size.toBytes() > 0, () -> property + " must be positive, but is " + size);
	}

	/**
	 * Bounds of the history.
	 *
	 * @param maxVersions Number of earlier versions to retain for each key.
	 * @param maxSize Size of all earlier versions together. Defaults to a quarter of the
	 * state quota.
	 */
	record HistoryBounds(@DefaultValue("20") int maxVersions, @Nullable DataSize maxSize) {

		HistoryBounds {
			Assert.isTrue(maxVersions >= 1 && maxVersions <= 1000,
					() -> "config.history.max-versions must be from 1 to 1000, but is " + maxVersions);
			requirePositive("config.history.max-size", maxSize);
		}

	}

	/**
	 * Bounds of the audit log.
	 *
	 * @param maxSize Size of the audit log. Defaults to a tenth of the state quota.
	 */
	record AuditBounds(@Nullable DataSize maxSize) {

		AuditBounds {
			requirePositive("config.audit.max-size", maxSize);
		}

	}

}
