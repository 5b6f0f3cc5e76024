/**
 * What a replica tells its host: its status, its conditions, and how it ends.
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.report;

import org.jspecify.annotations.NullMarked;
