/**
 * What a process reports about itself, and the log lines, timeline and events that follow
 * from its reports.
 */
@NullMarked
package dev.viewstamped.internal.status;

import org.jspecify.annotations.NullMarked;
