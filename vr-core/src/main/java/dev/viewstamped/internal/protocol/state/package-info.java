/**
 * The replicated state: ordered maps, their checkpoints (VR Revisited §5.1) as trees of
 * pages, and the interface through which the protocol calls the service.
 */
@NullMarked
package dev.viewstamped.internal.protocol.state;

import org.jspecify.annotations.NullMarked;
