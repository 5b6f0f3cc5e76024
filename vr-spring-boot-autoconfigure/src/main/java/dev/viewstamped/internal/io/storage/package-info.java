/**
 * Durable mode: journal, superblock and checkpoint files. Blocking code over a port to
 * one directory.
 */
@NullMarked
package dev.viewstamped.internal.io.storage;

import org.jspecify.annotations.NullMarked;
