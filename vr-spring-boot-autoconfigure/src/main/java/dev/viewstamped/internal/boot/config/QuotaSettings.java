package dev.viewstamped.internal.boot.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

import dev.viewstamped.autoconfigure.VrProperties;
import dev.viewstamped.internal.protocol.model.QuotaSource;
import dev.viewstamped.internal.runtime.HeapBudget;
import dev.viewstamped.internal.runtime.OverflowSpace;
import dev.viewstamped.internal.storage.DurableOptions;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.util.unit.DataSize;

/**
 * The state quota of this replica. Its default depends on the heap, and on whether old
 * pages can overflow into a temporary file.
 */
final class QuotaSettings {

	private static final Log logger = LogFactory.getLog(QuotaSettings.class);

	private final VrProperties properties;

	private final Environment environment;

	private final HeapBudget heap;

	private final boolean keepsState;

	private final Supplier<Optional<OverflowSpace>> overflow = SingletonSupplier.of(this::findOverflow)::obtain;

	QuotaSettings(VrProperties properties, Environment environment, HeapBudget heap, boolean keepsState) {
		this.properties = properties;
		this.environment = environment;
		this.heap = heap;
		this.keepsState = keepsState;
	}

	long bytes() {
		return configuredBytesOr(
				(overflow() != null || !this.keepsState) ? this.heap.stateBytes() : this.heap.copyableStateBytes());
	}

	QuotaSource.Reason reason() {
		if (this.properties.limits().stateSize() != null) {
			return QuotaSource.Reason.SETTING;
		}
		return (overflow() != null) ? QuotaSource.Reason.HEAP : QuotaSource.Reason.TEMPORARY_DIRECTORY;
	}

	private long configuredBytesOr(long defaultBytes) {
		DataSize configured = this.properties.limits().stateSize();
		return (configured != null) ? configured.toBytes() : defaultBytes;
	}

	@Nullable OverflowSpace overflow() {
		return this.keepsState ? this.overflow.get().orElse(null) : null;
	}

	private Optional<OverflowSpace> findOverflow() {
		long quotaBytes = configuredBytesOr(this.heap.stateBytes());
		StorageChoice storage = StorageChoice.of(this.properties.storage());
		List<String> problems = new ArrayList<>();
		OverflowSpace space = OverflowSpace.find(quotaBytes,
				Path.of(this.environment.getProperty("java.io.tmpdir", System.getProperty("java.io.tmpdir"))),
				storage.durable() ? storage.directory() : null,
				DurableOptions.defaults().withQuota(quotaBytes).boundBytes(0), problems::add);
		if (space == null && quotaBytes > this.heap.copyableStateBytes()) {
			String reason = "Old pages of the state cannot overflow into a temporary file, because "
					+ String.join(", and ", problems);
			if (this.properties.limits().stateSize() == null) {
				logger.info(reason
						+ ". The quota is therefore halved to %s MB. To avoid that, set java.io.tmpdir to a directory on a disk"
							.formatted(this.heap.copyableStateBytes() >> 20));
			}
			else {
				logger.warn(
						"%s. A backup or a state transfer may therefore exhaust the heap. Set java.io.tmpdir to a directory on a disk, or set 'vr.limits.state-size' to at most %s MB"
							.formatted(reason, this.heap.copyableStateBytes() >> 20));
			}
		}
		if (space != null && space.freeBytes() < space.maxBytes()) {
			logger.warn(("The directory %s has %s MB free, but old pages of the state may need %s MB. If it fills up, "
					+ "writes wait for backups and checkpoints. Free up space, or set java.io.tmpdir to another disk")
				.formatted(space.directory(), space.freeBytes() >> 20, (space.maxBytes() >> 20) + 1));
		}
		return Optional.ofNullable(space);
	}

	/** Return the quota, and warn if the heap is too small for it. */
	long checkedBytes() {
		long quotaBytes = bytes();
		if (this.keepsState && quotaBytes > this.heap.bytes() / 2) {
			logger.warn(("'vr.limits.state-size' is %s bytes, more than half of this replica's heap of %s bytes. "
					+ "All replicas may run out of memory before the quota rejects a command. "
					+ "Lower the quota, or increase -Xmx")
				.formatted(quotaBytes, this.heap.bytes()));
		}
		return quotaBytes;
	}

}
