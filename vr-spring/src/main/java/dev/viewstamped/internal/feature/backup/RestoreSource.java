package dev.viewstamped.internal.feature.backup;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.Map;

import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.WholeLog;
import dev.viewstamped.internal.protocol.replica.port.BackupSource;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.BackupHeader;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.storage.DirectoryContents;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * What {@code vr.restore.from} names: a backup file, or a storage directory, which is
 * turned into a backup in memory.
 * <p>
 * The whole log of a directory is applied, because the commit-number on disk lags behind
 * the acknowledged commands.
 */
public final class RestoreSource implements BackupSource {

	private static final Log logger = NonBlockingLog.of(RestoreSource.class);

	private final RestoreFile path;

	private final boolean salvage;

	private final StateLayout layout;

	/** The latest reading, so that an unchanged directory is not loaded again. */
	private volatile @Nullable Reading latest;

	/**
	 * Create a source.
	 * @param path the path, with the limits of this process
	 * @param salvage whether to accept the readable part of a damaged directory
	 */
	public RestoreSource(RestoreFile path, boolean salvage, StateLayout layout) {
		this.path = path;
		this.salvage = salvage;
		this.layout = layout;
	}

	@Override
	public boolean resetsTime() {
		return this.path.resetsTime();
	}

	@Override
	public BackupHeader readHeader() throws IOException {
		if (!Files.isDirectory(this.path.file())) {
			return this.path.readHeader();
		}
		Reading known = this.latest;
		return (known != null && known.modified().equals(modificationTimes())) ? known.header() : read().header();
	}

	@Override
	public BackupFile read() throws IOException {
		if (!Files.isDirectory(this.path.file())) {
			return this.path.read();
		}
		try {
			Map<Path, FileTime> modified = modificationTimes();
			BackupFile backup = readDirectory();
			this.latest = new Reading(modified, backup.header());
			return backup;
		}
		catch (AccessDeniedException ex) {
			throw this.path.withPath(new IOException("The user of this process is not permitted to read " + ex.getFile()
					+ ". Run as its owner, or restore from a copy that this user owns", ex));
		}
		catch (IOException ex) {
			throw this.path.withPath(ex);
		}
	}

	private BackupFile readDirectory() throws IOException {
		DirectoryContents contents = DirectoryContents.read(this.path.file(), this.salvage,
				this.path.heap().copyableStateBytes(), this.path::checkSize, logger::warn);
		WholeLog log = WholeLog.of(contents.state())
			.orElseThrow(() -> new IOException(
					"The directory belongs to a witness that keeps only the log. Use the directory of a full member"));
		BackupFile backup = log.toBackup(contents.owner().groupName(), log.time(), this.layout)
			.filter((_) -> this.path.number() == 0)
			.orElseThrow(() -> new IOException(
					"The application has several groups, and the directory of one may hold half of a transaction. Start the groups from their directories, or use a backup file"));
		this.path.check(backup.header());
		PersistentState stored = contents.state().persistentState();
		logger.warn(
				("The storage directory %s has epoch %s, last normal view %s and op %s of group %s, whose voters were %s. "
						+ "HTTP sessions and login tokens are not restored. %s")
					.formatted(this.path.file(), stored.configuration().epoch(), stored.lastNormalView(),
							backup.header().opNumber(), Header.format(stored.groupId()),
							stored.configuration().members().stream().map(Member::address).toList(),
							completeness(contents)));
		return backup;
	}

	private static String completeness(DirectoryContents contents) {
		Configuration voters = contents.state().persistentState().configuration();
		if (contents.damage() != null) {
			return "It was salvaged, so acknowledged commands may be missing: " + contents.damage();
		}
		if (!voters.contains(contents.owner().memberId())) {
			return "Its replica was not one of those voters, so acknowledged commands may be missing. Prefer their directories";
		}
		return (voters.size() == 1) ? "Its replica was the only voter"
				: "It may lack the latest commands. Among the directories of a majority of the latest voters, use the one with the highest of these numbers, in this order";
	}

	private Map<Path, FileTime> modificationTimes() throws IOException {
		Map<Path, FileTime> times = new HashMap<>();
		try (DirectoryStream<Path> files = Files.newDirectoryStream(this.path.file())) {
			for (Path file : files) {
				times.put(file, Files.getLastModifiedTime(file));
			}
		}
		return times;
	}

	private record Reading(Map<Path, FileTime> modified, BackupHeader header) {
	}

}
