/**
 * Spring Security's stores for the parts of a login that are outside its HTTP session.
 */
@NullMarked
package dev.viewstamped.internal.feature.login;

import org.jspecify.annotations.NullMarked;
