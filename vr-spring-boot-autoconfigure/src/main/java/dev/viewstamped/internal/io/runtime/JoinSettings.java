package dev.viewstamped.internal.io.runtime;

import java.util.function.Supplier;

import dev.viewstamped.internal.io.transport.MemberAddresses;

/**
 * Settings of a process that joins a running group (VR Revisited §7.5).
 *
 * @param address where the group will reach this process, as host and port; asked for
 * once the process has started
 * @param seeds where some members of the group are, or were, in any order
 */
public record JoinSettings(Supplier<String> address, MemberAddresses seeds) {

}
