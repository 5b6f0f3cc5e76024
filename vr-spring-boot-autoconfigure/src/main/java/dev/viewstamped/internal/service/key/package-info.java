/**
 * Order-preserving binary encodings of map keys.
 */
@NullMarked
package dev.viewstamped.internal.service.key;

import org.jspecify.annotations.NullMarked;
