package dev.viewstamped.simulator.story;

import java.util.Arrays;
import java.util.function.Consumer;

import dev.viewstamped.simulator.process.Cluster;

/**
 * Disk faults for use in a {@link Story}. A member must be down when its disk is lost or
 * corrupted.
 */
public final class Disks {

	private Disks() {
	}

	/**
	 * Replace the disk of a member with an empty one.
	 */
	public static Consumer<Cluster> lose(int member) {
		return (cluster) -> cluster.replica(member).machine().loseDisk();
	}

	/**
	 * Corrupt the data that was last written to the journal.
	 */
	public static Consumer<Cluster> corruptJournalEnd(int member) {
		return (cluster) -> cluster.replica(member).machine().corruptEnd("journal-");
	}

	/**
	 * Corrupt a sector of the first journal segment.
	 */
	public static Consumer<Cluster> corruptJournalSector(int member, int sector) {
		return (cluster) -> cluster.replica(member).machine().corrupt("journal-1", sector);
	}

	/**
	 * Corrupt the superblocks of the given members.
	 */
	public static Consumer<Cluster> corruptSuperblock(int... members) {
		return (cluster) -> Arrays.stream(members)
			.forEach((member) -> cluster.replica(member).machine().corrupt("superblock"));
	}

	/**
	 * Make the disks of the given members hang without reporting an error.
	 */
	public static Consumer<Cluster> hang(int... members) {
		return (cluster) -> Arrays.stream(members).forEach((member) -> cluster.replica(member).machine().hang());
	}

	/**
	 * Make one read fail at the next start of each of the given members.
	 */
	public static Consumer<Cluster> failRead(int read, int... members) {
		return (cluster) -> Arrays.stream(members)
			.forEach((member) -> cluster.replica(member).machine().failReadAtStart(read));
	}

	/**
	 * Delete all files of the given members while they run.
	 */
	public static Consumer<Cluster> deleteFiles(int... members) {
		return (cluster) -> Arrays.stream(members)
			.forEach((member) -> cluster.replica(member).machine().deleteFiles(""));
	}

	/**
	 * Resume disks that are hanging.
	 */
	public static Consumer<Cluster> resume(int... members) {
		return (cluster) -> Arrays.stream(members).forEach((member) -> cluster.replica(member).machine().resume());
	}

}
