/**
 * The policy of a group that manages its own members. Not in the paper.
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.autopilot;

import org.jspecify.annotations.NullMarked;
