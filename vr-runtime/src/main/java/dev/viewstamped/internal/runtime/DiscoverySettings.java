package dev.viewstamped.internal.runtime;

import java.util.concurrent.Callable;
import java.util.function.Predicate;

import dev.viewstamped.internal.spi.platform.Platform;
import dev.viewstamped.internal.transport.DnsLookup;
import org.jspecify.annotations.Nullable;

/**
 * Settings of a process that finds its group by discovery.
 *
 * @param lookup returns the addresses of all instances as host:port, and may block
 * @param address the configured address of this instance, if any
 * @param isOwn whether an address leads to this instance's port
 * @param platform lists all instances and keeps the marker, if the settings ask for that
 */
public record DiscoverySettings(Callable<DnsLookup.Answer> lookup, @Nullable String address, Predicate<String> isOwn,
		@Nullable Platform platform) {

}
