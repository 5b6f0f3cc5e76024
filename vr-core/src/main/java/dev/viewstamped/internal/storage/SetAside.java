package dev.viewstamped.internal.storage;

import java.io.File;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Objects;

/**
 * Moves the state of a storage directory into a dated subdirectory, which is a storage
 * directory itself. The library never deletes such a subdirectory.
 * <p>
 * A move first writes the directory's next superblock under a name that says where the
 * files go, and ends by renaming it. The next start completes a move that a crash has
 * interrupted. The methods throw a {@link StorageException} if the disk fails.
 *
 * @param directory the directory, whose storage must be closed during a move
 */
public record SetAside(StorageDirectory directory) {

	private static final String PREFIX = "set-aside-";

	private static final String IN_PROGRESS = ".in-progress";

	private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH-mm-ss'Z'")
		.withZone(ZoneOffset.UTC);

	/**
	 * Move the state, and leave a directory whose state counts as lost.
	 * @param groupName the name to record if the directory's owner is unreadable
	 * @return the path of the subdirectory
	 */
	public String move(String groupName, Instant now) {
		try {
			String name = PREFIX + DATE.format(now);
			if (this.directory.list().contains(name)) {
				return move(groupName, now.plusSeconds(1));
			}
			SuperblockFile file = new SuperblockFile(this.directory, DirectoryFormat.NEWEST);
			Superblock found = Objects.requireNonNullElse(file.read(),
					Superblock.empty(new StorageIdentity(groupName, 0)));
			file.create(found.lost(), name + IN_PROGRESS);
			complete(name);
			return pathOf(name);
		}
		catch (IOException ex) {
			throw StorageException.unwritable(this.directory, ex);
		}
	}

	public void completeInterruptedMove() {
		try {
			for (String name : this.directory.list()) {
				if (isMoveInProgress(name)) {
					complete(name.replace(IN_PROGRESS, ""));
				}
			}
		}
		catch (IOException ex) {
			throw StorageException.unwritable(this.directory, ex);
		}
	}

	private void complete(String subdirectory) throws IOException {
		this.directory.moveInto(subdirectory,
				this.directory.list()
					.stream()
					.filter((it) -> StorageIdentity.holdsState(it) || it.equals(SuperblockFile.FILE)
							|| it.equals(FenceFile.NAME))
					.toList());
		this.directory.rename(subdirectory + IN_PROGRESS, SuperblockFile.FILE);
		this.directory.syncDirectory();
	}

	static boolean isMoveInProgress(String name) {
		return name.startsWith(PREFIX) && name.endsWith(IN_PROGRESS);
	}

	/** Return the paths of the subdirectories, oldest first. */
	public List<String> paths() {
		try {
			return this.directory.list()
				.stream()
				.filter((name) -> name.startsWith(PREFIX) && !isMoveInProgress(name))
				.sorted()
				.map(this::pathOf)
				.toList();
		}
		catch (IOException ex) {
			throw StorageException.unreadable(this.directory, ex);
		}
	}

	/**
	 * Return how much more free space a new state needs beside the old one, or 0 if it
	 * fits. It takes two checkpoints and a segment of the journal.
	 */
	public long missingBytes(long stateBytes) {
		try {
			return Math.max(0,
					2 * stateBytes + DurableOptions.defaults().segmentBytes() - this.directory.usableBytes());
		}
		catch (IOException ex) {
			throw StorageException.unreadable(this.directory, ex);
		}
	}

	private String pathOf(String name) {
		return this.directory.location() + File.separator + name;
	}

}
