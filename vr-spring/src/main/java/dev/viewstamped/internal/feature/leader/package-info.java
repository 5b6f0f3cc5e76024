/**
 * Leader election, which runs beans on one application instance at a time.
 */
@NullMarked
package dev.viewstamped.internal.feature.leader;

import org.jspecify.annotations.NullMarked;
