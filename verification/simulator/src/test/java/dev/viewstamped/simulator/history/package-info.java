/**
 * Checks that what the clients observe is linearizable or strictly serializable.
 */
@NullMarked
package dev.viewstamped.simulator.history;

import org.jspecify.annotations.NullMarked;
