package dev.viewstamped.simulator.disk;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

/**
 * The disk of a machine, modeled as a directory of files. A write is visible to reads
 * immediately, but is guaranteed to survive a crash only after the file is synced.
 * Likewise, a file name is guaranteed to survive only after the directory is synced.
 * Processes access the disk through a {@link SimulatedDirectory}.
 */
public final class SimulatedStorage {

	private final StorageOptions options;

	private final RandomGenerator random;

	private final List<Runnable> directoryChanges = new ArrayList<>();

	private SortedMap<String, SimulatedFile> files = new TreeMap<>();

	private SortedMap<String, SimulatedFile> durableFiles = new TreeMap<>();

	private long capacityBytes;

	private boolean failsNextSync;

	private @Nullable DiskBound bound;

	private boolean tight;

	/**
	 * Create an empty disk.
	 * @param options the fault settings
	 * @param random determines which faults occur
	 */
	public SimulatedStorage(StorageOptions options, RandomGenerator random) {
		this.options = options;
		this.random = random;
		this.capacityBytes = options.capacityBytes();
	}

	/**
	 * Check the size of the files after every write.
	 * @param tight whether the capacity is just the bound
	 */
	void enforce(DiskBound bound, boolean tight) {
		this.bound = bound;
		this.tight = tight;
	}

	/**
	 * Free the space after a position.
	 */
	void trim(String name, int size) throws IOException {
		file(name).truncate(size);
	}

	/**
	 * Return the names of all files.
	 * @return a sorted copy
	 */
	SortedSet<String> list() {
		return new TreeSet<>(this.files.keySet());
	}

	/**
	 * Return the size of a file.
	 * @return the size in bytes, or -1 if the file does not exist
	 */
	int size(String name) {
		SimulatedFile file = this.files.get(name);
		return (file != null) ? file.size() : -1;
	}

	/**
	 * Read from a file, returning fewer bytes if the end of the file is reached.
	 * @param name the file name
	 * @param position the start position
	 * @param length the number of bytes to read
	 * @throws IOException if the file does not exist
	 */
	byte[] read(String name, int position, int length) throws IOException {
		return file(name).read(position, length);
	}

	/**
	 * Write to a file, creating it if necessary. If the disk is full, only some of the
	 * bytes are written.
	 * @param name the file name
	 * @param position the start position
	 * @param bytes the bytes to write
	 * @throws IOException if the disk is full
	 */
	void write(String name, int position, byte[] bytes) throws IOException {
		SimulatedFile file = this.files.computeIfAbsent(name, this::create);
		long growth = Math.max(0, position + bytes.length - (long) file.size());
		if (growth > this.capacityBytes - usedBytes()) {
			file.write(position, Arrays.copyOf(bytes, this.random.nextInt((int) (bytes.length - growth) + 1)));
			throw new IOException("No space left on device");
		}
		file.write(position, bytes);
		if (this.bound != null && growth > 0) {
			this.bound.check();
		}
	}

	/**
	 * Append to a file, creating it if necessary.
	 * @throws IOException if the disk is full
	 */
	void append(String name, byte[] bytes) throws IOException {
		write(name, Math.max(0, size(name)), bytes);
	}

	/**
	 * Persist the pending writes of a file. If this fails, some of the writes are lost
	 * permanently, and a later sync does not report the loss.
	 * @throws IOException if the sync fails
	 */
	void sync(String name) throws IOException {
		SimulatedFile file = file(name);
		if (this.failsNextSync || this.random.nextDouble() < this.options.syncErrorProbability()) {
			this.failsNextSync = false;
			file.failToSynchronize(this.random);
			throw new IOException("Synchronizing " + name + " failed");
		}
		file.synchronize();
	}

	/**
	 * Rename a file, replacing any existing file with the new name.
	 * @param from the current name
	 * @param to the new name
	 */
	void rename(String from, String to) {
		changeDirectory((names) -> {
			SimulatedFile file = names.remove(from);
			if (file != null) {
				names.put(to, file);
			}
		});
	}

	/**
	 * Delete a file.
	 */
	void delete(String name) {
		changeDirectory((names) -> names.remove(name));
	}

	/**
	 * Persist the pending changes to the directory.
	 */
	void syncDirectory() {
		this.directoryChanges.forEach(Runnable::run);
		this.directoryChanges.clear();
	}

	/**
	 * Simulate a machine crash. Unsynced writes may be lost or torn, only a prefix of the
	 * pending directory changes survives, and sectors may be corrupted.
	 */
	public void crash() {
		int survivors = this.random.nextInt(this.directoryChanges.size() + 1);
		this.directoryChanges.subList(0, survivors).forEach(Runnable::run);
		this.directoryChanges.clear();
		this.files = new TreeMap<>(this.durableFiles);
		this.files.values().forEach((file) -> file.crash(this.random));
		this.files.forEach((name, file) -> {
			for (int sector = 0; sector < file.durableSectors(); sector++) {
				if (this.random.nextDouble() < this.options.corruptionProbability()) {
					file.corrupt(sector, this.random);
				}
			}
		});
	}

	/**
	 * Replace the disk with an empty one.
	 */
	public void replace() {
		this.directoryChanges.clear();
		this.files = new TreeMap<>();
		this.durableFiles = new TreeMap<>();
		this.capacityBytes = this.options.capacityBytes();
	}

	/**
	 * Corrupt a persisted sector of a file.
	 * @param name the file name
	 * @param sector the index of the sector
	 */
	void corrupt(String name, int sector) {
		SimulatedFile file = this.files.get(name);
		if (file == null) {
			throw new IllegalArgumentException("No file '" + name + "' to damage, but " + list());
		}
		file.corrupt(sector, this.random);
	}

	/**
	 * Corrupt all persisted sectors of a file.
	 */
	void corruptAll(String name) {
		for (int sector = 0; sector < durableSectors(name); sector++) {
			corrupt(name, sector);
		}
	}

	/**
	 * Corrupt a random persisted sector.
	 * @return a description of the sector, or {@code null} if there is none
	 */
	@Nullable String corruptAny() {
		List<String> names = this.files.keySet().stream().filter((name) -> durableSectors(name) > 0).toList();
		if (names.isEmpty()) {
			return null;
		}
		String name = names.get(this.random.nextInt(names.size()));
		int sector = this.random.nextInt(durableSectors(name));
		corrupt(name, sector);
		return "sector " + sector + " of " + name;
	}

	/**
	 * Corrupt the last non-blank sector of the last file whose name has the given prefix.
	 * @return a description of the sector
	 */
	public String corruptEnd(String prefix) {
		String name = this.files.keySet()
			.stream()
			.filter((file) -> file.startsWith(prefix) && durableSectors(file) > 0 && !isBlank(file, 0))
			.reduce((one, other) -> other)
			.orElseThrow();
		int sector = durableSectors(name) - 1;
		while (isBlank(name, sector)) {
			sector--;
		}
		corrupt(name, sector);
		return "sector " + sector + " of " + name;
	}

	/**
	 * Return how many durable sectors are not blank in the files whose names have the
	 * given prefix.
	 */
	long writtenSectors(String prefix) {
		return this.files.keySet()
			.stream()
			.filter((name) -> name.startsWith(prefix))
			.mapToLong((name) -> IntStream.range(0, durableSectors(name))
				.filter((sector) -> !isBlank(name, sector))
				.count())
			.sum();
	}

	private boolean isBlank(String name, int sector) {
		for (byte each : Objects.requireNonNull(this.files.get(name))
			.read(sector * SimulatedFile.SECTOR_BYTES, SimulatedFile.SECTOR_BYTES)) {
			if (each != 0) {
				return false;
			}
		}
		return true;
	}

	/**
	 * Make the next file sync fail.
	 */
	void failNextSync() {
		this.failsNextSync = true;
	}

	/**
	 * Use up the free space, as another program might.
	 * @param freeBytes the number of bytes to leave free
	 */
	void fill(long freeBytes) {
		this.capacityBytes = usedBytes() + freeBytes;
	}

	/**
	 * Restore the full capacity and cancel any pending sync failure.
	 */
	void repair() {
		this.capacityBytes = this.options.capacityBytes();
		this.failsNextSync = false;
	}

	private int durableSectors(String name) {
		SimulatedFile file = this.files.get(name);
		return (file != null) ? file.durableSectors() : 0;
	}

	private SimulatedFile file(String name) throws NoSuchFileException {
		SimulatedFile file = this.files.get(name);
		if (file == null) {
			throw new NoSuchFileException(name);
		}
		return file;
	}

	private SimulatedFile create(String name) {
		SimulatedFile created = new SimulatedFile();
		this.directoryChanges.add(() -> this.durableFiles.put(name, created));
		return created;
	}

	private void changeDirectory(Change change) {
		change.apply(this.files);
		this.directoryChanges.add(() -> change.apply(this.durableFiles));
	}

	long usableBytes() {
		long limitBytes = (this.bound != null && this.tight) ? this.bound.volumeBytes() : Long.MAX_VALUE;
		return Math.min(this.capacityBytes, limitBytes) - usedBytes();
	}

	private long usedBytes() {
		return this.files.values().stream().mapToLong(SimulatedFile::size).sum();
	}

	/** A change to the directory. */
	private interface Change {

		void apply(SortedMap<String, SimulatedFile> names);

	}

}
