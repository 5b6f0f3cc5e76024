/**
 * The responses with which a web request reports a failure of the group.
 */
@NullMarked
package dev.viewstamped.internal.spi.web;

import org.jspecify.annotations.NullMarked;
