package dev.viewstamped.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.RecoveryResponse;
import dev.viewstamped.internal.protocol.message.StartView;
import dev.viewstamped.internal.protocol.message.StartViewChange;
import dev.viewstamped.internal.protocol.replica.Inside;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.simulator.ViewLog.View;

import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.InvariantViolation.check;

/**
 * Checks that, in durable mode, the state that a message vouches for is on the sender's
 * disk before the message is sent.
 */
final class DurabilityChecker {

	private final Map<Integer, DiskModel> disks = new TreeMap<>();

	private final List<DiskModel> watched = new ArrayList<>();

	/**
	 * Register the disk of a member.
	 * @param memberId the member
	 * @param disk the model of its disk
	 */
	void watch(int memberId, DiskModel disk) {
		this.disks.put(memberId, disk);
		this.watched.add(disk);
	}

	/**
	 * Return the model of a member's disk.
	 * @param memberId the member
	 * @return the model, or {@code null} in memory mode
	 */
	@Nullable DiskModel disk(int memberId) {
		return this.disks.get(memberId);
	}

	/**
	 * Return how many times the guaranteed contents of any disk have changed.
	 */
	long changes() {
		long changes = 0;
		for (DiskModel disk : this.watched) {
			changes += disk.changes();
		}
		return changes;
	}

	/**
	 * Return whether a member that is in normal status in a view may have announced that
	 * view. In durable mode, it announces the view only once the view is on disk. If it
	 * restarts before then, it may start the same view again with a different log.
	 * @param memberId the member
	 * @param view the view
	 */
	boolean tellsOf(int memberId, View view) {
		DiskModel disk = this.disks.get(memberId);
		PersistentState promises = (disk != null) ? disk.kept().promises() : null;
		return disk == null || (promises != null && !View.ofLog(promises).isBefore(view));
	}

	/**
	 * Check a message that a replica sent.
	 * @param inside the sender's internal state, or {@code null} if unknown
	 * @param message the message
	 */
	void sent(@Nullable Inside inside, PeerMessage message) {
		DiskModel disk = this.disks.get(message.header().from());
		if (disk == null) {
			return;
		}
		Kept kept = disk.kept();
		if (message instanceof PrepareOk ok) {
			acknowledged(inside, ok, kept);
		}
		else if (message instanceof DoViewChange promise) {
			promised(promise, kept);
		}
		else if (message instanceof StartView) {
			checkPromises(message, kept, View::ofLog);
		}
		else if (message instanceof RecoveryResponse
				|| (message instanceof StartViewChange change && change.entered())) {
			checkPromises(message, kept, View::of);
		}
	}

	private static void acknowledged(@Nullable Inside inside, PrepareOk ok, Kept kept) {
		PersistentState promises = checkPromises(ok, kept, View::ofLog);
		if (View.of(ok.header()).isBefore(View.ofLog(promises))) {
			return;
		}
		check(kept.opNumber() >= ok.opNumber(), "S6-ACKNOWLEDGED-IS-DURABLE", "%s; the disk has a log up to op %d", ok,
				kept.opNumber());
		Viewstamp durable = kept.viewstamp(ok.opNumber());
		if (inside != null && durable != null && View.ofLog(inside).equals(View.of(ok.header()))) {
			check(durable.equals(inside.viewstamp(ok.opNumber())), "S6-ACKNOWLEDGED-IS-DURABLE", "%s; the disk has %s",
					ok, durable);
		}
	}

	private static void promised(DoViewChange promise, Kept kept) {
		PersistentState promises = checkPromises(promise, kept, View::of);
		Header header = promise.header();
		if (!View.ofLog(promises).equals(new View(header.groupId(), header.epoch(), promise.lastNormalView()))) {
			return;
		}
		long op = promise.history().opNumber();
		check(kept.opNumber() >= op, "S6-PROMISED-IS-DURABLE", "%s; the disk has a log up to op %d", promise,
				kept.opNumber());
		Viewstamp durable = kept.viewstamp(op);
		check(durable == null || durable.equals(promise.history().viewstamp(op)), "S6-PROMISED-IS-DURABLE",
				"%s; the disk has %s", promise, durable);
	}

	private static PersistentState checkPromises(PeerMessage message, Kept kept, ViewOf viewOf) {
		Header header = message.header();
		PersistentState promises = kept.promises();
		if (promises == null || !promises.groupId().equals(header.groupId())) {
			throw new InvariantViolation("S6-PROMISED-IS-DURABLE", message + "; the disk has " + promises);
		}
		check(!viewOf.view(promises).isBefore(View.of(header)) && promises.incarnation() == header.incarnation(),
				"S6-PROMISED-IS-DURABLE", "%s; the disk has %s", message, promises);
		return promises;
	}

	private interface ViewOf {

		View view(PersistentState promises);

	}

}
