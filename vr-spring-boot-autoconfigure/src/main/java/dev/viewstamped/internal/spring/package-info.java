/**
 * Integration with Spring Boot that applications do not call directly.
 */
@NullMarked
package dev.viewstamped.internal.spring;

import org.jspecify.annotations.NullMarked;
