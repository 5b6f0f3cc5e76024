package dev.viewstamped.internal.status;

import java.time.Instant;

import dev.viewstamped.internal.protocol.replica.report.ViewChangeReport;
import org.jspecify.annotations.Nullable;

/**
 * An entry of a replica's timeline.
 *
 * @param time when the replica noticed the event
 * @param type the kind of event
 * @param epoch the replica's epoch after the event
 * @param view the replica's view after the event
 * @param primary the primary after the event, or -1 if it is unknown
 * @param message a description for operators
 * @param viewChange the details of a view change, or {@code null} for other types
 */
public record TimelineEvent(Instant time, Type type, long epoch, long view, int primary, String message,
		@Nullable ViewChangeReport viewChange) {

	/**
	 * The kinds of events.
	 */
	public enum Type {

		STARTED, VIEW_CHANGE, RECONFIGURATION, DECISION, UPGRADE, MEMBER_DOWN, MEMBER_UP, QUORUM_LOST, QUORUM_RESTORED,
		RECOVERY, OTHER_GROUP, STOPPED, CORRECTION

	}

}
