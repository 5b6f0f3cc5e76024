package dev.viewstamped.internal.protocol.discovery;

import dev.viewstamped.internal.protocol.replica.port.AutopilotOptions;

/**
 * The settings with which an instance takes part in forming the first group.
 *
 * @param autopilot the size of the group, and the location of this instance
 * @param minInstances how many instances must take part, unless the group may be small
 * @param firstRollout whether the operator has confirmed that
 * {@linkplain ProbeResult.Unmarked unmarked answers} come from a release without this
 * library
 */
public record DiscoveryOptions(AutopilotOptions autopilot, int minInstances, boolean firstRollout) {
}
