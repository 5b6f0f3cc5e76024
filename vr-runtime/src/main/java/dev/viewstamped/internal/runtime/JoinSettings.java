package dev.viewstamped.internal.runtime;

import java.util.function.Supplier;

import dev.viewstamped.internal.transport.MemberAddresses;

/**
 * Settings of a process that joins a running group (VR Revisited §7.5).
 *
 * @param address the host and port at which the group can reach this process, evaluated
 * after startup
 * @param seeds the current or former addresses of some members, in any order
 */
public record JoinSettings(Supplier<String> address, MemberAddresses seeds) {

}
