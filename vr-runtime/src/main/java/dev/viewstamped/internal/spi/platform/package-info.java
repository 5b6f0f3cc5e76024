/**
 * The interfaces through which a platform, such as Kubernetes, informs a replica.
 */
@NullMarked
package dev.viewstamped.internal.spi.platform;

import org.jspecify.annotations.NullMarked;
