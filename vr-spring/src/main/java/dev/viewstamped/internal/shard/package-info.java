/**
 * Several groups: the directory, routing, transactions after Oki and Liskov (1988), and
 * slot moves. The classes have no threads or clocks of their own, so the simulator runs
 * them as they are.
 */
@NullMarked
package dev.viewstamped.internal.shard;

import org.jspecify.annotations.NullMarked;
