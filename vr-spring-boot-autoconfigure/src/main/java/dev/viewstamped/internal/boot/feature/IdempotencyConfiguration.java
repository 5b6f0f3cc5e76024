package dev.viewstamped.internal.boot.feature;

import dev.viewstamped.autoconfigure.VrProperties;
import dev.viewstamped.internal.feature.idempotency.IdempotencyExtension;
import dev.viewstamped.internal.feature.idempotency.IdempotencySettings;
import dev.viewstamped.internal.feature.idempotency.IdempotencyStore;
import dev.viewstamped.internal.group.BuiltInFeature;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.spi.actuate.MeterContributor;
import dev.viewstamped.internal.spi.actuate.Meters;
import io.micrometer.core.instrument.binder.BaseUnits;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.util.unit.DataSize;

/**
 * Configuration of idempotency keys.
 */
@Configuration(proxyBeanMethods = false)
public final class IdempotencyConfiguration {

	@Bean
	@Order(30)
	BuiltInFeature vrIdempotencyExtension(VrProperties properties) {
		VrProperties.Idempotency idempotency = properties.idempotency();
		DataSize maxSize = idempotency.maxSize();
		return (group) -> {
			// Only replicas agree on this property
			if (group.hasReplica()) {
				group.template().setDefaultRetention(idempotency.retention());
			}
			return group.isWitness() ? null
					: new IdempotencyExtension(group.service(), new IdempotencySettings(idempotency.retention(),
							(maxSize != null) ? maxSize.toBytes() : null, idempotency.scopeHeaders()));
		};
	}

	@Bean
	MeterContributor vrIdempotencyMeters(ReplicaGroup group) {
		return (meters) -> group.extension(IdempotencyExtension.class)
			.filter((_) -> group.hasReplica())
			.ifPresent((extension) -> bindIdempotency(meters, extension.store()));
	}

	private static void bindIdempotency(Meters meters, IdempotencyStore store) {
		meters.gauge("vr.idempotency.keys", "Calls that are remembered by their idempotency key", store,
				IdempotencyStore::keys);
		meters.in(BaseUnits.BYTES)
			.gauge("vr.idempotency.size", "Size of the calls that are remembered by their idempotency key", store,
					IdempotencyStore::sizeBytes);
		meters.counter("vr.idempotency.replays",
				"Calls that received a remembered result while this replica was the primary", store,
				IdempotencyStore::replays);
		meters.counter("vr.idempotency.refusals",
				"New idempotency keys that exceeded the size limit while this replica was the primary", store,
				IdempotencyStore::refusals);
	}

}
