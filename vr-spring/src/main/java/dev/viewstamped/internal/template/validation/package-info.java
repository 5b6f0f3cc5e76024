/**
 * Bean Validation of commands and queries.
 */
@NullMarked
package dev.viewstamped.internal.template.validation;

import org.jspecify.annotations.NullMarked;
