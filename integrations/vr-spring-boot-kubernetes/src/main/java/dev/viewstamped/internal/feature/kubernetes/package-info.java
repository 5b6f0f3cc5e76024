/**
 * Kubernetes support for a group whose members are the pods of a StatefulSet. The group
 * follows the size of the StatefulSet, performs rolling updates, and records outside its
 * pods that it has been bootstrapped. The decision logic performs no I/O, and all access
 * to the Kubernetes API is behind one interface.
 */
@NullMarked
package dev.viewstamped.internal.feature.kubernetes;

import org.jspecify.annotations.NullMarked;
