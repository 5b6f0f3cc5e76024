package dev.viewstamped.internal.feature.kubernetes;

/**
 * Health thresholds of the Kubernetes controllers: a member's longest time without
 * contact, its largest replication lag, and how long scaling waits for it.
 *
 * @param silenceNanos for how long it may be silent
 * @param lag how many ops it may lag behind
 * @param patienceNanos for how long a change of the size waits for a member that is not
 * normal before it goes on without
 */
public record HealthThresholds(long silenceNanos, long lag, long patienceNanos) {

}
