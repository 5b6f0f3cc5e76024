/**
 * Idempotency keys, which let a caller repeat a command without executing it again.
 */
@NullMarked
package dev.viewstamped.internal.feature.idempotency;

import org.jspecify.annotations.NullMarked;
