/**
 * Bean Validation of commands and queries.
 */
@NullMarked
package dev.viewstamped.internal.spring.validation;

import org.jspecify.annotations.NullMarked;
