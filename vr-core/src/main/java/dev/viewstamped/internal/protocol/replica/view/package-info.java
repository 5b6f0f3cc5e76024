/**
 * View changes (VR Revisited §4.2).
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.view;

import org.jspecify.annotations.NullMarked;
