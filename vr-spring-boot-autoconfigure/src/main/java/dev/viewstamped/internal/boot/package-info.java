/**
 * Spring Boot integration classes that applications do not use directly.
 */
@NullMarked
package dev.viewstamped.internal.boot;

import org.jspecify.annotations.NullMarked;
