/**
 * Order-preserving binary encodings of map keys.
 */
@NullMarked
package dev.viewstamped.internal.map.key;

import org.jspecify.annotations.NullMarked;
