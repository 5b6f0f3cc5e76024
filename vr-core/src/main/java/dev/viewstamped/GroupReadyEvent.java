package dev.viewstamped;

/**
 * Published once after startup, when the application can first use its replica group.
 * This is when the local replica starts serving or, in an application without a replica,
 * when the client finds the primary. Because a group needs a quorum of its members, this
 * may be long after the application started.
 * <p>
 * The event is published on a dedicated thread, so listeners may block on commands and
 * queries. A listener that throws is not called again, unlike a {@link GroupInitializer}.
 *
 * @param group the name of the group
 */
public record GroupReadyEvent(String group) {

}
