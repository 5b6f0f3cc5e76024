package dev.viewstamped.internal.storage;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * An in-memory directory that can inject a crash or an I/O error at any operation, and
 * lose or tear unsynced writes.
 */
final class MemoryDirectory implements StorageDirectory {

	private SortedMap<String, Content> files = new TreeMap<>();

	private SortedMap<String, Content> durableFiles = new TreeMap<>();

	long capacityBytes = Long.MAX_VALUE;

	/** The most that the files have taken at any time. */
	long peakBytes;

	private int operations;

	private int crashAt = Integer.MAX_VALUE;

	private int failAt = Integer.MAX_VALUE;

	private boolean failsOnlySync;

	private int reads;

	private int failReadAt = Integer.MAX_VALUE;

	/**
	 * The effect of a power loss on unsynced writes.
	 */
	enum PowerLoss {

		/** All unsynced writes and directory entries are lost. */
		FORGETS,

		/** All unsynced writes survive. */
		KEEPS,

		/** The first half of each write survives. */
		TEARS,

		/** Every other block survives, starting with the first. */
		LOSES_ODD_PIECES,

		/** Every other block survives, starting with the second. */
		LOSES_EVEN_PIECES

	}

	/**
	 * Thrown to simulate a process crash.
	 */
	@SuppressWarnings("serial")
	static final class SimulatedCrash extends Error {

	}

	private static final class Content {

		private byte[] cached = {};

		private byte[] durable = {};

		private final List<Write> unsynced = new ArrayList<>();

		private void settle() {
			this.durable = this.cached.clone();
			this.unsynced.clear();
		}

	}

	private record Write(int position, byte[] bytes) {

	}

	/**
	 * Return the number of mutating operations so far.
	 */
	int operations() {
		return this.operations;
	}

	void crashAt(int operation) {
		this.crashAt = operation;
	}

	/**
	 * Make the given operation fail. A write fails halfway, as on a full disk.
	 */
	void failAt(int operation) {
		this.failAt = operation;
	}

	/**
	 * Make one read fail, of a file, of its size or of the directory.
	 * @param read the number of the read, counted from now
	 */
	void failRead(int read) {
		this.failReadAt = this.reads + read;
	}

	int reads() {
		return this.reads;
	}

	private void countRead() throws IOException {
		if (++this.reads == this.failReadAt) {
			throw new IOException("Input/output error");
		}
	}

	/**
	 * Return a view of this directory in which reads are counted and can fail.
	 */
	StorageDirectory withReadErrors() {
		return (StorageDirectory) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { StorageDirectory.class }, (proxy, method, arguments) -> {
					if (List.of("list", "size", "read").contains(method.getName())) {
						countRead();
					}
					try {
						return method.invoke(this, arguments);
					}
					catch (InvocationTargetException ex) {
						throw ex.getTargetException();
					}
				});
	}

	/**
	 * Make the first sync at or after the given operation fail.
	 */
	void failSyncFrom(int operation) {
		this.failAt = operation;
		this.failsOnlySync = true;
	}

	/**
	 * Return the directory as a restarted process on the same machine would see it.
	 */
	MemoryDirectory afterRestart() {
		return copy(this.files, (content) -> content.cached, this.durableFiles);
	}

	/**
	 * Return the directory as it would be after a power loss.
	 */
	MemoryDirectory afterPowerLoss(PowerLoss loss) {
		boolean names = loss != PowerLoss.FORGETS && loss != PowerLoss.LOSES_ODD_PIECES;
		SortedMap<String, Content> found = names ? this.files : this.durableFiles;
		MemoryDirectory next = copy(found, (content) -> survivors(content, loss), found);
		next.files.values().forEach(Content::settle);
		return next;
	}

	/** Return a copy of a subdirectory. */
	MemoryDirectory subdirectory(String name) {
		MemoryDirectory subdirectory = new MemoryDirectory();
		this.files.subMap(name + "/", name + "0")
			.forEach((file, content) -> subdirectory.files.put(file.substring(name.length() + 1), content));
		return subdirectory.afterRestart();
	}

	SortedMap<String, String> contents() {
		SortedMap<String, String> contents = new TreeMap<>();
		this.files
			.forEach((name, content) -> contents.put(name, new String(content.cached, StandardCharsets.ISO_8859_1)));
		return contents;
	}

	void change(String name, UnaryOperator<byte[]> change) {
		Content content = this.files.get(name);
		if (content == null) {
			throw new IllegalArgumentException("No file " + name);
		}
		content.cached = change.apply(content.cached.clone());
		content.settle();
	}

	void flip(String name, int position, int bit) {
		change(name, (bytes) -> {
			bytes[position] ^= (byte) (1 << bit);
			return bytes;
		});
	}

	@Override
	public String location() {
		return "memory";
	}

	@Override
	public List<String> list() {
		return this.files.keySet().stream().map((name) -> name.split("/")[0]).distinct().toList();
	}

	@Override
	public long size(String name) {
		Content content = this.files.get(name);
		return (content != null) ? content.cached.length : -1;
	}

	@Override
	public void read(String name, long position, ByteBuffer into) throws IOException {
		byte[] bytes = existing(name).cached;
		int count = (int) Math.max(0, Math.min(into.remaining(), bytes.length - position));
		if (count > 0) {
			into.put(bytes, (int) position, count);
		}
	}

	@Override
	public void write(String name, long position, ByteBuffer from) throws IOException {
		Content content = this.files.computeIfAbsent(name, (missing) -> new Content());
		byte[] bytes = new byte[from.remaining()];
		from.get(bytes);
		long growthBytes = Math.max(0, position + bytes.length - content.cached.length);
		if (growthBytes > usableBytes()) {
			throw new IOException("No space left on device");
		}
		this.peakBytes = Math.max(this.peakBytes, usedBytes() + growthBytes);
		boolean crashes = ++this.operations >= this.crashAt;
		boolean fails = this.operations >= this.failAt && !this.failsOnlySync;
		if (crashes || fails) {
			bytes = Arrays.copyOf(bytes, bytes.length / 2);
		}
		content.cached = put(content.cached, (int) position, bytes, 0, bytes.length);
		content.unsynced.add(new Write((int) position, bytes));
		if (crashes) {
			throw new SimulatedCrash();
		}
		if (fails) {
			throw new IOException("No space left on device");
		}
	}

	long usedBytes() {
		return this.files.values().stream().mapToLong((content) -> content.cached.length).sum();
	}

	@Override
	public long usableBytes() {
		return this.capacityBytes - usedBytes();
	}

	@Override
	public long totalBytes() {
		return this.capacityBytes;
	}

	@Override
	public void sync(String name) throws IOException {
		Content content = existing(name);
		operate(() -> {
			// After a failed sync, the data never reaches the disk but can still be read
			// from the cache
			content.unsynced.clear();
			this.failAt = Integer.MAX_VALUE;
		});
		for (Write write : content.unsynced) {
			content.durable = put(content.durable, write.position(), write.bytes(), 0, write.bytes().length);
		}
		content.unsynced.clear();
	}

	@Override
	public void trim(String name, long size) throws IOException {
		change();
		Content content = existing(name);
		content.cached = Arrays.copyOf(content.cached, (int) size);
	}

	@Override
	public void rename(String from, String to) throws IOException {
		change();
		Content content = existing(from);
		this.files.remove(from);
		this.files.put(to, content);
	}

	@Override
	public void moveInto(String subdirectory, List<String> names) throws IOException {
		for (String name : names) {
			rename(name, subdirectory + "/" + name);
		}
		syncDirectory();
	}

	@Override
	public void delete(String name) throws IOException {
		change();
		this.files.remove(name);
	}

	@Override
	public void syncDirectory() throws IOException {
		operate(() -> this.failAt = Integer.MAX_VALUE);
		this.durableFiles = new TreeMap<>(this.files);
	}

	@Override
	public void close() {
	}

	private void change() throws IOException {
		if (this.failsOnlySync) {
			this.operations++;
		}
		else {
			operate(() -> {
			});
		}
	}

	private void operate(Runnable failure) throws IOException {
		this.operations++;
		if (this.operations >= this.crashAt) {
			throw new SimulatedCrash();
		}
		if (this.operations >= this.failAt) {
			failure.run();
			throw new IOException("Input/output error");
		}
	}

	private Content existing(String name) throws IOException {
		Content content = this.files.get(name);
		if (content == null) {
			throw new FileNotFoundException(name);
		}
		return content;
	}

	private static MemoryDirectory copy(SortedMap<String, Content> names, Function<Content, byte[]> bytes,
			SortedMap<String, Content> durableNames) {
		MemoryDirectory copy = new MemoryDirectory();
		Map<Content, Content> copies = new IdentityHashMap<>();
		Function<Content, Content> copied = (content) -> copies.computeIfAbsent(content, (original) -> {
			Content next = new Content();
			next.cached = bytes.apply(original).clone();
			next.durable = original.durable.clone();
			next.unsynced.addAll(original.unsynced);
			return next;
		});
		names.forEach((name, content) -> copy.files.put(name, copied.apply(content)));
		durableNames.forEach((name, content) -> copy.durableFiles.put(name, copied.apply(content)));
		return copy;
	}

	private static byte[] survivors(Content content, PowerLoss loss) {
		byte[] bytes = content.durable;
		for (Write write : content.unsynced) {
			bytes = switch (loss) {
				case FORGETS -> bytes;
				case KEEPS -> put(bytes, write.position(), write.bytes(), 0, write.bytes().length);
				case TEARS -> put(bytes, write.position(), write.bytes(), 0, write.bytes().length / 2);
				case LOSES_ODD_PIECES -> pieces(bytes, write, 0);
				case LOSES_EVEN_PIECES -> pieces(bytes, write, 1);
			};
		}
		return bytes;
	}

	private static byte[] pieces(byte[] bytes, Write write, int parity) {
		int pieceBytes = 64;
		byte[] result = bytes;
		for (int from = 0; from < write.bytes().length; from += pieceBytes) {
			int piece = (write.position() + from) / pieceBytes;
			if (piece % 2 == parity) {
				int length = Math.min(pieceBytes, write.bytes().length - from);
				result = put(result, write.position() + from, write.bytes(), from, length);
			}
		}
		return result;
	}

	private static byte[] put(byte[] into, int position, byte[] bytes, int from, int length) {
		byte[] result = Arrays.copyOf(into, Math.max(into.length, position + length));
		System.arraycopy(bytes, from, result, position, length);
		return result;
	}

}
