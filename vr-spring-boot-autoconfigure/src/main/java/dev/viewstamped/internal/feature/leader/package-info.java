/**
 * Leader election: runs beans on one copy of the application.
 */
@NullMarked
package dev.viewstamped.internal.feature.leader;

import org.jspecify.annotations.NullMarked;
