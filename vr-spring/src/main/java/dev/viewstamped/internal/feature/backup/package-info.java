/**
 * Takes backups of the local replica, on request and on a schedule.
 */
@NullMarked
package dev.viewstamped.internal.feature.backup;

import org.jspecify.annotations.NullMarked;
