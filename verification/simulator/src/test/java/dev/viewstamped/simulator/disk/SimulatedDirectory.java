package dev.viewstamped.simulator.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

import dev.viewstamped.internal.storage.StorageDirectory;

/**
 * A process's view of a disk. The process can die between any two operations.
 */
public final class SimulatedDirectory implements StorageDirectory {

	private final SimulatedStorage disk;

	private final String location;

	/** What precedes the names of the files of a subdirectory. */
	private String prefix = "";

	private long operationsLeft = Long.MAX_VALUE;

	private int readsUntilError;

	private boolean changed;

	public SimulatedDirectory(SimulatedStorage disk, String location) {
		this.disk = disk;
		this.location = location;
	}

	/** Return a view of a subdirectory, for reading. */
	public SimulatedDirectory subdirectory(String name) {
		SimulatedDirectory subdirectory = new SimulatedDirectory(this.disk, this.location + "/" + name);
		subdirectory.prefix = name + "/";
		return subdirectory;
	}

	/**
	 * Make the process die after the given number of further operations.
	 * @param operations the number of operations that still succeed
	 */
	void dieAfter(int operations) {
		this.operationsLeft = operations;
	}

	/**
	 * Make one read fail, of a file, of its size or of the directory.
	 * @param read the number of the read from now on, or 0 for none
	 */
	void failRead(int read) {
		this.readsUntilError = read;
	}

	/**
	 * Return whether this process has written, renamed or deleted a file.
	 */
	boolean isChanged() {
		return this.changed;
	}

	@Override
	public String location() {
		return this.location;
	}

	@Override
	public List<String> list() throws IOException {
		read();
		return this.disk.list()
			.stream()
			.filter((name) -> name.startsWith(this.prefix))
			.map((name) -> name.substring(this.prefix.length()).split("/")[0])
			.distinct()
			.toList();
	}

	@Override
	public long size(String name) throws IOException {
		read();
		return this.disk.size(this.prefix + name);
	}

	@Override
	public void read(String name, long position, ByteBuffer into) throws IOException {
		read();
		into.put(this.disk.read(this.prefix + name, Math.toIntExact(position), into.remaining()));
	}

	@Override
	public void write(String name, long position, ByteBuffer from) throws IOException {
		change();
		byte[] bytes = new byte[from.remaining()];
		from.get(bytes);
		this.disk.write(name, Math.toIntExact(position), bytes);
	}

	@Override
	public void sync(String name) throws IOException {
		operate();
		this.disk.sync(name);
	}

	@Override
	public void trim(String name, long size) throws IOException {
		operate();
		this.disk.trim(name, Math.toIntExact(size));
	}

	@Override
	public void rename(String from, String to) {
		change();
		this.disk.rename(from, to);
	}

	@Override
	public long usableBytes() {
		return this.disk.usableBytes();
	}

	@Override
	public void moveInto(String subdirectory, List<String> names) {
		for (String name : names) {
			rename(name, subdirectory + "/" + name);
		}
		syncDirectory();
	}

	@Override
	public void delete(String name) {
		change();
		this.disk.delete(name);
	}

	@Override
	public void syncDirectory() {
		operate();
		this.disk.syncDirectory();
	}

	@Override
	public void close() {
		this.operationsLeft = 0;
	}

	private void read() throws IOException {
		operate();
		if (this.readsUntilError > 0 && --this.readsUntilError == 0) {
			throw new IOException("Input/output error");
		}
	}

	private void change() {
		operate();
		this.changed = true;
	}

	private void operate() {
		if (this.operationsLeft <= 0) {
			throw new ProcessDied();
		}
		this.operationsLeft--;
	}

	/**
	 * Thrown to abort the work of a process that has died.
	 */
	@SuppressWarnings("serial")
	static final class ProcessDied extends Error {

		ProcessDied() {
			super("The process has died", null, false, false);
		}

	}

}
