/**
 * Auto-configuration for replicas that use the Kubernetes API.
 */
@NullMarked
package dev.viewstamped.kubernetes.autoconfigure;

import org.jspecify.annotations.NullMarked;
