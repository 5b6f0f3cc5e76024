package dev.viewstamped.internal.runtime;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

import dev.viewstamped.internal.protocol.discovery.DiscoveryOptions;
import dev.viewstamped.internal.spi.platform.BootstrapGuard;
import dev.viewstamped.internal.spi.platform.Platform;
import dev.viewstamped.internal.transport.DnsLookup;
import org.jspecify.annotations.Nullable;

/**
 * Settings of a process that finds its group by discovery.
 *
 * @param lookup returns the addresses of all instances as host:port, and may block
 * @param address the configured address of this instance, if any
 * @param isOwn whether an address leads to this instance's port
 * @param options the rules for when the instances may form a new group
 * @param acceptsProof whether a recovery after a lost majority may proceed without an
 * instance that the platform reports as gone
 * @param guards the guards that can prevent a new group
 */
public record DiscoverySettings(Callable<DnsLookup.Answer> lookup, @Nullable String address, Predicate<String> isOwn,
		DiscoveryOptions options, boolean acceptsProof, List<BootstrapGuard> guards) {

	@Nullable Platform platform() {
		return this.guards.stream()
			.filter(Platform.class::isInstance)
			.map(Platform.class::cast)
			.findFirst()
			.orElse(null);
	}

	public DiscoverySettings withGuards(List<BootstrapGuard> newGuards) {
		return new DiscoverySettings(this.lookup, this.address, this.isOwn, this.options, this.acceptsProof, newGuards);
	}

}
