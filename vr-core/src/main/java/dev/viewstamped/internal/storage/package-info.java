/**
 * Storage for durable mode: the journal, superblock and checkpoint files. The code uses
 * blocking I/O through an abstraction of a single directory.
 */
@NullMarked
package dev.viewstamped.internal.storage;

import org.jspecify.annotations.NullMarked;
