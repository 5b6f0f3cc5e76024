/**
 * HTTP sessions in replicated maps: a repository for Spring Session, and the handlers of
 * its commands.
 */
@NullMarked
package dev.viewstamped.internal.feature.session;

import org.jspecify.annotations.NullMarked;
