/**
 * Runs a group as separate processes, each in its own network namespace, and manages them
 * like a Kubernetes StatefulSet. This emulates only a few StatefulSet rules and does not
 * run Kubernetes.
 */
@NullMarked
package dev.viewstamped.sample.emulator;

import org.jspecify.annotations.NullMarked;
