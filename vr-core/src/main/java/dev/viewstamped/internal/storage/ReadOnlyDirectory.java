package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.ReadOnlyFileSystemException;
import java.util.List;
import java.util.stream.Stream;

/**
 * A storage directory that is never changed, and may be on a read-only volume.
 */
record ReadOnlyDirectory(Path path) implements StorageDirectory {

	@Override
	public String location() {
		return this.path.toString();
	}

	@Override
	public List<String> list() throws IOException {
		try (Stream<Path> files = Files.list(this.path)) {
			return files.map((file) -> String.valueOf(file.getFileName())).toList();
		}
	}

	@Override
	public long size(String name) throws IOException {
		try {
			return Files.size(this.path.resolve(name));
		}
		catch (NoSuchFileException _) {
			return -1;
		}
	}

	@Override
	public void read(String name, long position, ByteBuffer into) throws IOException {
		try (FileChannel channel = FileChannel.open(this.path.resolve(name))) {
			FileDirectory.read(channel, position, into);
		}
	}

	@Override
	public void write(String name, long position, ByteBuffer from) {
		throw new ReadOnlyFileSystemException();
	}

	@Override
	public void sync(String name) {
		throw new ReadOnlyFileSystemException();
	}

	@Override
	public void trim(String name, long size) {
		throw new ReadOnlyFileSystemException();
	}

	@Override
	public void rename(String from, String to) {
		throw new ReadOnlyFileSystemException();
	}

	@Override
	public void moveInto(String subdirectory, List<String> names) {
		throw new ReadOnlyFileSystemException();
	}

	@Override
	public void delete(String name) {
		throw new ReadOnlyFileSystemException();
	}

	@Override
	public void syncDirectory() {
		throw new ReadOnlyFileSystemException();
	}

	@Override
	public void close() {
	}

}
