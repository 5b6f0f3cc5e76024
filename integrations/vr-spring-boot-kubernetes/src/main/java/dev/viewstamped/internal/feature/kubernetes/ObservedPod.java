package dev.viewstamped.internal.feature.kubernetes;

import dev.viewstamped.internal.spi.platform.PodName;

/**
 * A pod, as read from Kubernetes.
 *
 * @param name the pod's name
 * @param uid the UID, which distinguishes this pod from earlier pods with the same name
 * @param revision the revision of the template from which the pod was created
 * @param ready whether the pod is ready for traffic
 * @param terminating whether the pod is terminating
 */
public record ObservedPod(PodName name, String uid, String revision, boolean ready, boolean terminating) {

}
