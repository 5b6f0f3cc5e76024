package dev.viewstamped.simulator.check;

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
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.simulator.check.ViewLog.View;
import dev.viewstamped.simulator.disk.DiskContents;
import dev.viewstamped.simulator.disk.DiskModel;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * Checks that, in durable mode, the state that a message vouches for is on the sender's
 * disk before the message is sent.
 */
public final class DurabilityChecker {

	private final Map<Integer, DiskModel> disks = new TreeMap<>();

	private final List<DiskModel> watched = new ArrayList<>();

	/**
	 * Register the disk of a member.
	 * @param memberId the member
	 * @param disk the model of its disk
	 */
	public void watch(int memberId, DiskModel disk) {
		this.disks.put(memberId, disk);
		this.watched.add(disk);
	}

	/**
	 * Return the model of a member's disk.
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
	 */
	boolean mayHaveAnnounced(int memberId, View view) {
		DiskModel disk = this.disks.get(memberId);
		PersistentState persistentState = (disk != null) ? disk.contents().persistentState() : null;
		return disk == null || (persistentState != null && !View.ofLog(persistentState).isBefore(view));
	}

	/**
	 * Check a message that a replica sent.
	 * @param inside the sender's internal state, or {@code null} if unknown
	 * @param message the message
	 */
	public void sent(@Nullable ReplicaInternals inside, PeerMessage message) {
		DiskModel disk = this.disks.get(message.header().from());
		if (disk == null) {
			return;
		}
		DiskContents contents = disk.contents();
		if (message instanceof PrepareOk ok) {
			checkPrepareOk(inside, ok, contents);
		}
		else if (message instanceof DoViewChange doViewChange) {
			checkDoViewChange(doViewChange, contents);
		}
		else if (message instanceof StartView) {
			checkPersistentState(message, contents, View::ofLog);
		}
		else if (message instanceof RecoveryResponse
				|| (message instanceof StartViewChange change && change.entered())) {
			checkPersistentState(message, contents, View::of);
		}
	}

	private static void checkPrepareOk(@Nullable ReplicaInternals inside, PrepareOk ok, DiskContents contents) {
		PersistentState persistentState = checkPersistentState(ok, contents, View::ofLog);
		if (View.of(ok.header()).isBefore(View.ofLog(persistentState))) {
			return;
		}
		check(contents.opNumber() >= ok.opNumber(), "S6-ACKNOWLEDGED-IS-DURABLE", "%s; the disk has a log up to op %d",
				ok, contents.opNumber());
		Viewstamp durable = contents.viewstamp(ok.opNumber());
		if (inside != null && durable != null && View.ofLog(inside).equals(View.of(ok.header()))) {
			check(durable.equals(inside.viewstamp(ok.opNumber())), "S6-ACKNOWLEDGED-IS-DURABLE", "%s; the disk has %s",
					ok, durable);
		}
	}

	private static void checkDoViewChange(DoViewChange doViewChange, DiskContents contents) {
		PersistentState persistentState = checkPersistentState(doViewChange, contents, View::of);
		Header header = doViewChange.header();
		if (!View.ofLog(persistentState)
			.equals(new View(header.groupId(), header.epoch(), doViewChange.lastNormalView()))) {
			return;
		}
		long op = doViewChange.history().opNumber();
		check(contents.opNumber() >= op, "S6-PROMISED-IS-DURABLE", "%s; the disk has a log up to op %d", doViewChange,
				contents.opNumber());
		Viewstamp durable = contents.viewstamp(op);
		check(durable == null || durable.equals(doViewChange.history().viewstamp(op)), "S6-PROMISED-IS-DURABLE",
				"%s; the disk has %s", doViewChange, durable);
	}

	private static PersistentState checkPersistentState(PeerMessage message, DiskContents contents, ViewOf viewOf) {
		Header header = message.header();
		PersistentState persistentState = contents.persistentState();
		if (persistentState == null || !persistentState.groupId().equals(header.groupId())) {
			throw new InvariantViolation("S6-PROMISED-IS-DURABLE", message + "; the disk has " + persistentState);
		}
		check(!viewOf.view(persistentState).isBefore(View.of(header))
				&& persistentState.incarnation() == header.incarnation(), "S6-PROMISED-IS-DURABLE",
				"%s; the disk has %s", message, persistentState);
		return persistentState;
	}

	private interface ViewOf {

		View view(PersistentState persistentState);

	}

}
