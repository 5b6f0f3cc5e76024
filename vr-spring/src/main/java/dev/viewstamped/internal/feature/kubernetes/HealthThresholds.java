package dev.viewstamped.internal.feature.kubernetes;

/**
 * Health thresholds for the Kubernetes controllers.
 *
 * @param silenceNanos the maximum time without contact from a member
 * @param lag the maximum number of operations by which a member may lag
 * @param gracePeriodNanos how long scaling waits for an unhealthy member before
 * proceeding without it
 */
record HealthThresholds(long silenceNanos, long lag, long gracePeriodNanos) {

}
