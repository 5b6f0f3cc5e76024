/**
 * The client table (VR Revisited §4 and §4.5).
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.session;

import org.jspecify.annotations.NullMarked;
