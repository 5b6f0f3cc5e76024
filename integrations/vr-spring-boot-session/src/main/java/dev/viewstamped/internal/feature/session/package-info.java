/**
 * HTTP sessions stored in replicated maps: the support classes for the Spring Session
 * repository, and the handlers for its commands.
 */
@NullMarked
package dev.viewstamped.internal.feature.session;

import org.jspecify.annotations.NullMarked;
