/**
 * The policy of a group that manages its own members. Not in the paper.
 * <p>
 * Start at {@link dev.viewstamped.internal.protocol.replica.autopilot.MembershipPolicy},
 * and see {@code docs/internals/protocol-membership.md}.
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.autopilot;

import org.jspecify.annotations.NullMarked;
