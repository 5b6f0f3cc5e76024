/**
 * The proxies that turn the call of a handler method into a command or query.
 */
@NullMarked
package dev.viewstamped.internal.proxy;

import org.jspecify.annotations.NullMarked;
