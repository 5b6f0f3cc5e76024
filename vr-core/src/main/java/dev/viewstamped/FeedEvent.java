package dev.viewstamped;

import java.time.Instant;

/**
 * An announcement in a <em>feed</em>, which is the delivery of a map's changes to a
 * {@link ReplicatedEventListener} with
 * {@link ReplicatedEventListener.Delivery#ONE_INSTANCE ONE_INSTANCE} delivery. To receive
 * it, declare a second listener method with this parameter type, and with the feed's
 * {@code map}, {@code delivery} and {@code id}.
 * <p>
 * It arrives at least once, and after all earlier changes. Without such a method, a gap
 * is only logged.
 *
 * @param kind what is announced
 * @param map the name of the map
 * @param since when the feed has resumed after the gap, or when this delivery of the
 * existing entries has started. No later change has an earlier {@link MapChange#time()}
 */
public record FeedEvent(Kind kind, String map, Instant since) {

	/**
	 * What a feed announces.
	 */
	public enum Kind {

		/**
		 * The receiver may differ from the map. A release without the listener has
		 * changed the map, an operator has discarded the pending changes, or the group
		 * has gone back to an earlier state, as in a restore. Later changes wait for this
		 * event.
		 */
		GAP,

		/** The existing entries follow. Later changes wait for this event. */
		EXISTING_STARTED,

		/**
		 * Each entry of the map has been delivered since the start, as existing or as
		 * changed. The receiver can delete what it has last received before
		 * {@link FeedEvent#since()}.
		 */
		EXISTING_ENDED

	}

}
