/**
 * Spring Session repository that stores HTTP sessions in the replicated state.
 */
@NullMarked
package dev.viewstamped.session;

import org.jspecify.annotations.NullMarked;
