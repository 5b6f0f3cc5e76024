/**
 * The command line, which reads backup files without the application or a running group.
 */
@NullMarked
package dev.viewstamped.internal.cli;

import org.jspecify.annotations.NullMarked;
