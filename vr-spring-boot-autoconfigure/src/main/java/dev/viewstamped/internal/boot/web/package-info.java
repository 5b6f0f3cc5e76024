/**
 * Integrates a replica with the web server of its application.
 */
@NullMarked
package dev.viewstamped.internal.boot.web;

import org.jspecify.annotations.NullMarked;
