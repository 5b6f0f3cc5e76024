/**
 * One consistent backup of all groups.
 * {@link dev.viewstamped.internal.partitioning.backup.Cuts} is the entry point.
 */
@NullMarked
package dev.viewstamped.internal.partitioning.backup;

import org.jspecify.annotations.NullMarked;
