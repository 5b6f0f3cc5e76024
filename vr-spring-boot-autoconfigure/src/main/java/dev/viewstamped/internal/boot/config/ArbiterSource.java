package dev.viewstamped.internal.boot.config;

import java.util.Locale;
import java.util.Objects;

import dev.viewstamped.autoconfigure.VrProperties;
import dev.viewstamped.autoconfigure.VrProperties.ArbiterType;
import dev.viewstamped.internal.protocol.replica.port.ReplicaOptions;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.spi.arbiter.Arbiter;
import org.springframework.beans.factory.ObjectProvider;

/**
 * Applies {@code vr.discovery.arbiter}. An integration declares the {@link Arbiter} as a
 * lazy bean, so a client, or a test that runs a group of one, never creates it.
 */
record ArbiterSource(VrProperties properties, ObjectProvider<Arbiter> beans) {

	/**
	 * Reject an arbiter in a group whose members are configured.
	 */
	void checkWithoutDiscovery() {
		reject(this.properties.mode() != VrProperties.Mode.CLIENT
				&& !(this.properties.members().isEmpty() && this.properties.join().isEmpty()),
				"an arbiter needs discovery", "Set 'vr.discovery.dns' instead of a list of addresses.");
	}

	ReplicaOptions addTo(ReplicaOptions options) {
		ArbiterType type = this.properties.discovery().arbiter();
		if (type == ArbiterType.NONE) {
			return options;
		}
		reject(this.properties.storage().mode() != VrProperties.StorageMode.MEMORY,
				"an arbiter works only in memory mode",
				"Run three instances without an arbiter, or set 'vr.storage.mode=memory'.");
		reject(this.properties.onStateLoss() == VrProperties.OnStateLoss.WAIT
				|| this.properties.bootstrap() == VrProperties.Bootstrap.NEVER,
				"the settings forbid a group to continue without an operator",
				"Remove 'vr.on-state-loss=wait' and 'vr.bootstrap=never'.");
		Arbiter arbiter = this.beans.getIfAvailable();
		reject(arbiter == null, "the application lacks what this arbiter needs",
				(type == ArbiterType.JDBC) ? "Add 'spring-boot-starter-jdbc' and a DataSource."
						: "Add 'io.fabric8:kubernetes-client', and run in a pod.");
		return options
			.withAutopilot(Objects.requireNonNull(options.autopilot()).withArbiter(Objects.requireNonNull(arbiter)));
	}

	private void reject(boolean conflict, String reason, String action) {
		ArbiterType type = this.properties.discovery().arbiter();
		if (conflict && type != ArbiterType.NONE) {
			throw StartupException.ofProperty("vr.discovery.arbiter", type.name().toLowerCase(Locale.ROOT), reason,
					action);
		}
	}

}
