package dev.viewstamped.internal.cli;

import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import dev.viewstamped.internal.spi.log.UserText;

/**
 * Writes maps to a directory, all or none. The files get their names only once all of
 * them are on the disk.
 */
final class Export {

	private static final int BUFFER_BYTES = 256 * 1024;

	private final List<String> allMaps;

	private final Path directory;

	private final Progress progress;

	/** The files to delete if the export fails. */
	private final List<Path> created = new ArrayList<>();

	Export(Backup backup, Path directory, Progress progress) {
		this.allMaps = backup.maps().stream().map(BackupMap::name).toList();
		this.directory = directory;
		this.progress = progress;
	}

	List<Written> write(List<BackupMap> maps) throws IOException {
		Map<String, JsonLines> writers = new LinkedHashMap<>();
		for (BackupMap map : maps) {
			writers.put(map.name(), new JsonLines(map));
			if (Files.exists(fileOf(map.name()), LinkOption.NOFOLLOW_LINKS)) {
				throw new IOException("%s already exists. Move it away, or export to another directory"
					.formatted(UserText.of(fileOf(map.name()))));
			}
		}
		try {
			return writeAll(writers);
		}
		catch (IOException ex) {
			for (Path file : this.created) {
				Files.deleteIfExists(file);
			}
			throw (ex instanceof MapRefusedException) ? ex
					: new IOException(
							"Nothing was exported to %s: %s. Check that it is a writable directory with enough space"
								.formatted(UserText.of(this.directory), UserText.of(ex)),
							ex);
		}
	}

	private List<Written> writeAll(Map<String, JsonLines> writers) throws IOException {
		Files.createDirectories(this.directory);
		Map<Path, Written> drafts = new LinkedHashMap<>();
		for (Map.Entry<String, JsonLines> map : writers.entrySet()) {
			// Like a scheduled backup, a temporary file is readable only by its owner
			Path draft = Files.createTempFile(this.directory, "export-", ".partial");
			draft.toFile().deleteOnExit();
			this.created.add(draft);
			drafts.put(draft, new Written(map.getKey(), fileOf(map.getKey()), writeDraft(map.getValue(), draft)));
		}
		for (Map.Entry<Path, Written> draft : drafts.entrySet()) {
			this.created.add(Files.move(draft.getKey(), draft.getValue().file()));
		}
		return List.copyOf(drafts.values());
	}

	private long writeDraft(JsonLines lines, Path draft) throws IOException {
		try (FileOutputStream file = new FileOutputStream(draft.toFile())) {
			OutputStream out = new BufferedOutputStream(file, BUFFER_BYTES);
			long entries = lines.write(out, this.progress);
			out.flush();
			file.getFD().sync();
			return entries;
		}
	}

	private Path fileOf(String map) {
		return this.directory.resolve(FileNames.of(map, this.allMaps));
	}

	record Written(String map, Path file, long entries) {
	}

}
