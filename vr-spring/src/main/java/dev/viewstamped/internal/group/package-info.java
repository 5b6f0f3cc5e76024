/**
 * Assembles the parts of a replica group in this process, and starts and stops them.
 */
@NullMarked
package dev.viewstamped.internal.group;

import org.jspecify.annotations.NullMarked;
