package dev.viewstamped.internal.storage;

import java.util.List;

import dev.viewstamped.internal.protocol.codec.ModelCodec;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;

/**
 * Root metadata record of a storage directory. It identifies the group and replica that
 * own the directory, and the journal segments and checkpoint files that hold the
 * replica's state. The persistent protocol state is not stored here but at the start of
 * each segment.
 *
 * @param format the format of all files in the directory
 * @param identity the owner of the directory
 * @param state the state of the directory's content
 * @param generation the generation number of the journal
 * @param firstSegment the first segment that is still needed
 * @param journalBase the op-number after which the journal contains every entry
 * @param checkpoints the retained checkpoint files, latest first
 */
record Superblock(DirectoryFormat format, StorageIdentity identity, State state, long generation, long firstSegment,
		long journalBase, List<CheckpointFile> checkpoints) {

	/**
	 * The state of a directory's content. The order of the constants is part of the disk
	 * format.
	 */
	enum State {

		/**
		 * The directory has never held state.
		 */
		EMPTY,

		/**
		 * The directory holds the member's state.
		 */
		STORED,

		/**
		 * The directory's content cannot be trusted.
		 */
		LOST

	}

	private static final List<State> STATES = List.of(State.values());

	Superblock {
		checkpoints = List.copyOf(checkpoints);
	}

	static Superblock empty(StorageIdentity identity) {
		return new Superblock(DirectoryFormat.FIRST, identity, State.EMPTY, 0, 1, 0, List.of());
	}

	Superblock lost() {
		return new Superblock(this.format, this.identity, State.LOST, this.generation, this.firstSegment,
				this.journalBase, this.checkpoints);
	}

	Superblock withCheckpoints(List<CheckpointFile> retained, long newBase, long newFirstSegment) {
		return new Superblock(this.format, this.identity, this.state, this.generation, newFirstSegment, newBase,
				retained);
	}

	/**
	 * Return the superblock that must be on disk before the given persistent state or its
	 * log is written. Its format is high enough that releases that cannot read the new
	 * data reject the directory.
	 */
	Superblock upgradedFor(PersistentState persistentState, DirectoryFormat newest) {
		DirectoryFormat needed = newest.forProtocol(persistentState.protocol());
		return (needed.number() <= this.format.number()) ? this : new Superblock(needed, this.identity, this.state,
				this.generation, this.firstSegment, this.journalBase, this.checkpoints);
	}

	long latestOpNumber() {
		return this.checkpoints.isEmpty() ? 0 : this.checkpoints.getFirst().opNumber();
	}

	long latestFileBytes() {
		return this.checkpoints.isEmpty() ? 0 : this.checkpoints.getFirst().bytes();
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
			to.writeNumber(file.checksum());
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
						file.readNumber(), file.readSignedNumber()));
		in.expectEnd();
		return new Superblock(format, identity, STATES.get(state), generation, firstSegment, journalBase, checkpoints);
	}

}
