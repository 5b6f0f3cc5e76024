package dev.viewstamped.internal.protocol.discovery;

/**
 * The settings with which an instance takes part in forming a group.
 *
 * @param minInstances how many instances must take part, unless the group may be small
 * @param firstRollout whether the operator has confirmed that
 * {@linkplain ProbeResult.Unmarked unrecognized answers to probes} come from a release
 * without this library
 * @param formsSmallGroups whether fewer than {@code minInstances} may form a group if
 * there seem to be no others. That group yields to any older one that appears
 * @param continues whether the state is only in memory and, if a majority loses it, the
 * instances continue automatically with a survivor's state or an empty one
 */
public record DiscoveryOptions(int minInstances, boolean firstRollout, boolean formsSmallGroups, boolean continues) {
}
