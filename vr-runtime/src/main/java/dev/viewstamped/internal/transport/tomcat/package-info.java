/**
 * The changes to the application's embedded Tomcat. Setting
 * {@code vr.transport.customize-tomcat} to {@code false} disables all of them.
 */
@NullMarked
package dev.viewstamped.internal.transport.tomcat;

import org.jspecify.annotations.NullMarked;
