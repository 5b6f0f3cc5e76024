/**
 * Startup of a replica: bootstrap, restart from disk, and recovery without a disk (VR
 * Revisited §4.3).
 * <p>
 * Start at {@link dev.viewstamped.internal.protocol.replica.startup.CrashRecovery}, and
 * see {@code docs/internals/protocol-new-groups.md}.
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.startup;

import org.jspecify.annotations.NullMarked;
