package dev.viewstamped.internal.transport.websocket;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/**
 * Continues a TLS connection whose handshake the web server has completed. Unlike a
 * stream, it can write without blocking, so the event loop needs no other thread to send.
 */
public final class TlsSocket implements ByteSocket {

	/** The number of records that one system call can write. */
	private static final int MAX_RECORDS = 4;

	private final ByteSocket socket;

	private final SSLEngine engine;

	/** The reader needs the output too, to respond to a key update. */
	private final Lock writeLock = new ReentrantLock();

	/** Received records that are not decrypted yet. */
	private final ByteBuffer received;

	/** Decrypted bytes that are not read yet. */
	private final ByteBuffer decrypted;

	/** Records that are not sent yet. */
	private ByteBuffer encrypted = ByteBuffer.allocate(0);

	/**
	 * The number of the caller's bytes that have been encrypted. They remain in its
	 * buffer until their records are sent, so that the caller knows to write again.
	 */
	private int encryptedBytes;

	/**
	 * Take ownership of a connection.
	 * @param socket the underlying socket, which must be at the boundary of a record in
	 * both directions
	 */
	public TlsSocket(ByteSocket socket, SSLEngine engine) {
		this.socket = socket;
		this.engine = engine;
		this.received = ByteBuffer.allocate(2 * engine.getSession().getPacketBufferSize()).flip();
		this.decrypted = ByteBuffer.allocate(this.received.capacity()).flip();
	}

	@Override
	public int read(ByteBuffer buffer) throws IOException {
		while (!this.decrypted.hasRemaining()) {
			if (!decrypt()) {
				return -1;
			}
		}
		int length = Math.min(this.decrypted.remaining(), buffer.remaining());
		buffer.put(this.decrypted.array(), this.decrypted.position(), length);
		this.decrypted.position(this.decrypted.position() + length);
		return length;
	}

	/**
	 * Process one record, or wait for more of it.
	 * @return {@code false} at the end of the stream
	 */
	private boolean decrypt() throws IOException {
		SSLEngineResult result = this.engine.unwrap(this.received, this.decrypted.clear());
		this.decrypted.flip();
		if (result.getStatus() == SSLEngineResult.Status.CLOSED) {
			return false;
		}
		if (result.getStatus() == SSLEngineResult.Status.BUFFER_OVERFLOW) {
			throw new SSLException("A TLS record is too large");
		}
		respond();
		if (result.getStatus() == SSLEngineResult.Status.OK) {
			return true;
		}
		int read = this.received.compact().hasRemaining() ? this.socket.read(this.received) : -1;
		this.received.flip();
		return read >= 0;
	}

	/**
	 * Do what a message of the TLS protocol itself requires.
	 */
	private void respond() throws IOException {
		HandshakeStatus status = this.engine.getHandshakeStatus();
		while (status == HandshakeStatus.NEED_TASK || status == HandshakeStatus.NEED_WRAP) {
			Runnable task = this.engine.getDelegatedTask();
			if (task != null) {
				task.run();
			}
			else {
				sendProtocolRecords();
			}
			status = this.engine.getHandshakeStatus();
		}
	}

	private void sendProtocolRecords() throws IOException {
		this.writeLock.lock();
		try {
			this.socket.write(this.encrypted);
			// A writer may have sent them in the meantime
			if (this.engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
				encrypt(ByteBuffer.allocate(0));
				this.socket.write(this.encrypted);
			}
		}
		finally {
			this.writeLock.unlock();
		}
	}

	@Override
	public void offer(ByteBuffer bytes) throws IOException {
		if (this.writeLock.tryLock()) {
			try {
				send(bytes, false);
			}
			finally {
				this.writeLock.unlock();
			}
		}
	}

	@Override
	public void write(ByteBuffer bytes) throws IOException {
		this.writeLock.lock();
		try {
			while (bytes.hasRemaining()) {
				send(bytes, true);
			}
		}
		finally {
			this.writeLock.unlock();
		}
	}

	private void send(ByteBuffer bytes, boolean block) throws IOException {
		if (this.encryptedBytes == 0 && !this.encrypted.hasRemaining()) {
			encrypt(bytes.duplicate());
		}
		if (block) {
			this.socket.write(this.encrypted);
		}
		else {
			this.socket.offer(this.encrypted);
		}
		if (!this.encrypted.hasRemaining()) {
			bytes.position(bytes.position() + this.encryptedBytes);
			this.encryptedBytes = 0;
		}
	}

	/**
	 * Encrypt at least one record into the output, which must be empty.
	 */
	private void encrypt(ByteBuffer bytes) throws IOException {
		int recordBytes = this.engine.getSession().getPacketBufferSize();
		int capacity = recordBytes * Math.min(MAX_RECORDS, 1 + bytes.remaining() / (recordBytes / 2));
		ByteBuffer records = (this.encrypted.capacity() >= capacity) ? this.encrypted.clear()
				: ByteBuffer.allocate(capacity);
		this.encrypted = records;
		try {
			do {
				SSLEngineResult result = this.engine.wrap(bytes, records);
				if (result.getStatus() != SSLEngineResult.Status.OK || result.bytesProduced() == 0) {
					// The remote end has closed the connection, or started another
					// handshake
					throw new SSLException("The TLS connection accepts no further data");
				}
				this.encryptedBytes += result.bytesConsumed();
			}
			while (bytes.hasRemaining() && records.remaining() >= recordBytes);
		}
		finally {
			records.flip();
		}
	}

	@Override
	public void close() {
		this.socket.close();
	}

}
