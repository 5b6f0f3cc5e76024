/**
 * Codecs that are derived from Jackson's serializers, and produce the same bytes without
 * a parser or generator.
 */
@NullMarked
package dev.viewstamped.internal.json.direct;

import org.jspecify.annotations.NullMarked;
