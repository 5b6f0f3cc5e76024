/**
 * Defines how classes of Kotlin and Spring, and Kotlin's value classes, are stored. The
 * entry point is {@link dev.viewstamped.internal.json.form.Conversion}.
 */
@NullMarked
package dev.viewstamped.internal.json.form;

import org.jspecify.annotations.NullMarked;
