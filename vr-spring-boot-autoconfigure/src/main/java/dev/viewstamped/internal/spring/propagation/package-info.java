/**
 * Connects the propagation of a call's context to Spring Security and Micrometer Tracing.
 */
@NullMarked
package dev.viewstamped.internal.spring.propagation;

import org.jspecify.annotations.NullMarked;
