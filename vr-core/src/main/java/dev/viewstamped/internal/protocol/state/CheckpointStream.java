package dev.viewstamped.internal.protocol.state;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ForkJoinTask;

import dev.viewstamped.internal.protocol.model.Digest;
import dev.viewstamped.internal.spi.codec.MalformedDataException;

/**
 * Writes a checkpoint to a byte stream, and reads it back while verifying its digests.
 * Each page is prefixed with its length and followed by its children. The pages need no
 * decoding. Each page lists the digests of its children, so the root digest, which the
 * reader must know, verifies them all.
 */
final class CheckpointStream {

	/** The number of leaves that are collected and then verified in parallel. */
	private static final int BATCH = 1024;

	private static final int SLICE = 64;

	private final DataInputStream in;

	private final Digester digester = new Digester();

	private List<Leaf> unverified = new ArrayList<>(BATCH);

	/** The results for the previous batch, which is verified while the next is read. */
	private final Deque<ForkJoinTask<Boolean>> verifications = new ArrayDeque<>();

	CheckpointStream(InputStream in) {
		this.in = new DataInputStream(in);
	}

	static void write(Page page, OutputStream out) throws IOException {
		byte[] bytes = page.bytes();
		out.write(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array());
		out.write(bytes);
		if (page instanceof Branch branch) {
			for (Page child : branch.children()) {
				write(child, out);
			}
		}
	}

	/**
	 * Return the number of bytes that {@link #write} writes for a sealed page.
	 */
	static long length(Page page) {
		long length = (long) Integer.BYTES + page.length();
		if (page instanceof Branch branch) {
			for (Page child : branch.children()) {
				length += length(child);
			}
		}
		return length;
	}

	Branch read(Digest digest) throws IOException {
		Page root = readPage(digest);
		verifyLeaves();
		awaitVerifications();
		return (Branch) root;
	}

	private Page readPage(Digest digest) throws IOException {
		byte[] bytes = next();
		if (PageBytes.height(bytes) == 0) {
			Leaf leaf = new Leaf(bytes, digest, null);
			this.unverified.add(leaf);
			if (this.unverified.size() == BATCH) {
				verifyLeaves();
			}
			return leaf;
		}
		verify(bytes, digest);
		Digest[] digests = Branch.digests(bytes);
		Page[] children = new Page[digests.length];
		for (int i = 0; i < children.length; i++) {
			children[i] = readPage(digests[i]);
		}
		return new Branch(bytes, digest, children, null);
	}

	private byte[] next() throws IOException {
		byte[] prefix = this.in.readNBytes(Integer.BYTES);
		int length = (prefix.length == Integer.BYTES) ? ByteBuffer.wrap(prefix).getInt() : 0;
		byte[] page = (length >= PageBytes.EMPTY_LENGTH) ? this.in.readNBytes(length) : new byte[0];
		if (page.length == 0 || page.length < length) {
			throw new MalformedDataException(
					"The checkpoint is damaged: a page of %s bytes is missing or truncated".formatted(length));
		}
		return page;
	}

	private void verifyLeaves() throws IOException {
		awaitVerifications();
		for (int from = 0; from < this.unverified.size(); from += SLICE) {
			List<Leaf> slice = this.unverified.subList(from, Math.min(this.unverified.size(), from + SLICE));
			Digester own = new Digester();
			this.verifications.push(ForkJoinTask
				.adapt(() -> slice.stream().allMatch((leaf) -> own.digest(leaf.bytes()).equals(leaf.digest())))
				.fork());
		}
		this.unverified = new ArrayList<>(BATCH);
	}

	private void awaitVerifications() throws IOException {
		// Joining the latest task first lets this thread run it, if the pool is busy
		while (!this.verifications.isEmpty()) {
			if (!this.verifications.pop().join()) {
				throw damaged();
			}
		}
	}

	private void verify(byte[] page, Digest digest) throws IOException {
		if (!this.digester.digest(page).equals(digest)) {
			throw damaged();
		}
	}

	private static IOException damaged() {
		return new MalformedDataException("The checkpoint is damaged: a page does not match its digest");
	}

}
