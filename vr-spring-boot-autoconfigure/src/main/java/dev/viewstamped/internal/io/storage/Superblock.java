package dev.viewstamped.internal.io.storage;

import java.util.List;

import dev.viewstamped.internal.protocol.codec.ByteReader;
import dev.viewstamped.internal.protocol.codec.ByteWriter;
import dev.viewstamped.internal.protocol.codec.MalformedDataException;
import dev.viewstamped.internal.protocol.codec.ModelCodec;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;

/**
 * Root metadata record of a storage directory: which group and replica it belongs to, and
 * which journal segments and checkpoint files hold that replica's state. What has been
 * promised is not in it, but at the begin of each segment.
 *
 * @param format the format of all files in the directory
 * @param identity whose directory it is
 * @param state what there is
 * @param generation number of the journal
 * @param firstSegment the first segment that is needed
 * @param journalBase op-number after which the journal has all entries
 * @param checkpoints the files that are kept, the latest first
 */
record Superblock(DirectoryFormat format, StorageIdentity identity, State state, long generation, long firstSegment,
		long journalBase, List<CheckpointFile> checkpoints) {

	/**
	 * What there is in a directory. The order is part of the format of the disk.
	 */
	enum State {

		/**
		 * Nothing has ever been kept.
		 */
		EMPTY,

		/**
		 * The state of the member.
		 */
		KEPT,

		/**
		 * Something that cannot be trusted.
		 */
		LOST

	}

	private static final List<State> STATES = List.of(State.values());

	Superblock {
		checkpoints = List.copyOf(checkpoints);
	}

	static Superblock empty(StorageIdentity identity) {
		return new Superblock(DirectoryFormat.FORMAT_2, identity, State.EMPTY, 0, 1, 0, List.of());
	}

	Superblock lost() {
		return new Superblock(this.format, this.identity, State.LOST, this.generation, this.firstSegment,
				this.journalBase, this.checkpoints);
	}

	Superblock withCheckpoints(List<CheckpointFile> kept, long newBase, long newFirstSegment) {
		return new Superblock(this.format, this.identity, this.state, this.generation, newFirstSegment, newBase, kept);
	}

	/**
	 * The superblock that must be there before promises are written, or a log that goes
	 * with them: one that releases refuse which do not know all of that.
	 */
	Superblock before(PersistentState promises) {
		DirectoryFormat needed = DirectoryFormat.of(promises.protocol());
		return (needed.compareTo(this.format) <= 0) ? this : new Superblock(needed, this.identity, this.state,
				this.generation, this.firstSegment, this.journalBase, this.checkpoints);
	}

	long latestOpNumber() {
		return this.checkpoints.isEmpty() ? 0 : this.checkpoints.get(0).opNumber();
	}

	void write(ByteWriter out) {
		out.writeString(this.identity.groupName());
		out.writeNumber(this.identity.memberId());
		out.writeByte(this.state.ordinal());
		out.writeNumber(this.generation);
		out.writeNumber(this.firstSegment);
		out.writeNumber(this.journalBase);
		out.writeList(this.checkpoints, (to, file) -> {
			ModelCodec.write(to, file.id());
			to.writeNumber(file.generation());
			to.writeNumber(file.bytes());
			to.writeSignedNumber(file.writtenAtMillis());
		});
	}

	static Superblock read(DirectoryFormat format, ByteReader in) throws MalformedDataException {
		StorageIdentity identity = new StorageIdentity(in.readString(Integer.MAX_VALUE), in.readNumber(Member.MAX_ID));
		int state = in.readByte();
		if (state >= STATES.size()) {
			throw new MalformedDataException("Unknown superblock state " + state);
		}
		long generation = in.readNumber();
		long firstSegment = in.readNumber();
		long journalBase = in.readNumber();
		List<CheckpointFile> checkpoints = in.readList(Integer.MAX_VALUE,
				(file) -> new CheckpointFile(ModelCodec.readCheckpointId(file), file.readNumber(), file.readNumber(),
						file.readSignedNumber()));
		in.expectEnd();
		return new Superblock(format, identity, STATES.get(state), generation, firstSegment, journalBase, checkpoints);
	}

}
