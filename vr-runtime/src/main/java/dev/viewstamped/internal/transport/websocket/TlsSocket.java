package dev.viewstamped.internal.transport.websocket;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/**
 * A TLS connection on top of a TCP socket. Unless a web server has completed the
 * handshake, {@link #handshake()} performs it. Renegotiation is refused, because its
 * computation would block the event loop.
 */
public final class TlsSocket implements ByteSocket {

	/** The maximum number of TLS records that are batched into one socket write. */
	private static final int MAX_RECORDS = 3;

	/**
	 * The maximum number of TLS records without data, such as key updates, that the
	 * remote end may send per {@link #PERIOD_BYTES} of data. This keeps it from wasting
	 * CPU time, since key updates are expensive.
	 */
	private static final int MAX_EMPTY_RECORDS = 32;

	private static final int PERIOD_BYTES = 1 << 20;

	private final ByteSocket socket;

	private final SSLEngine engine;

	private final int recordBytes;

	/** Received records that are not decrypted yet. */
	private final ByteBuffer received;

	/** Decrypted bytes that are not read yet. */
	private final ByteBuffer decrypted;

	/** Encrypted records that are not sent yet, including responses to key updates. */
	private ByteBuffer encrypted = ByteBuffer.allocate(0);

	private int emptyRecords;

	private int periodBytes;

	private boolean drained;

	/**
	 * Take ownership of a connection.
	 * @param socket the underlying socket, which must be at the boundary of a record in
	 * both directions
	 */
	public TlsSocket(ByteSocket socket, SSLEngine engine) {
		this.socket = socket;
		this.engine = engine;
		this.recordBytes = engine.getSession().getPacketBufferSize();
		this.received = ByteBuffer.allocate(2 * this.recordBytes).flip();
		this.decrypted = ByteBuffer.allocate(this.received.capacity()).flip();
	}

	/**
	 * Perform the handshake, while the channel is blocking.
	 */
	public void handshake() throws IOException {
		try {
			exchangeHandshakeRecords();
		}
		catch (SSLException ex) {
			sendAlert(ex);
			// No TLS record starts like an HTTP response
			throw (this.received.limit() > 0 && this.received.get(0) == 'H') ? new PlainResponseException(ex) : ex;
		}
	}

	private void sendAlert(SSLException failure) {
		try {
			ByteBuffer alert = ByteBuffer.allocate(this.recordBytes);
			this.engine.wrap(ByteBuffer.allocate(0), alert);
			this.socket.write(alert.flip());
		}
		catch (IOException ex) {
			failure.addSuppressed(ex);
		}
	}

	private void exchangeHandshakeRecords() throws IOException {
		this.engine.beginHandshake();
		while (this.engine.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
			switch (this.engine.getHandshakeStatus()) {
				case NEED_TASK -> this.engine.getDelegatedTask().run();
				case NEED_WRAP -> sendProtocolRecord();
				default -> {
					SSLEngineResult.Status status = decrypt();
					if (status == SSLEngineResult.Status.CLOSED
							|| (status != SSLEngineResult.Status.OK && !receive())) {
						throw new SSLHandshakeException("The remote side closed the connection during the handshake");
					}
				}
			}
		}
	}

	@Override
	public SocketChannel channel() {
		return this.socket.channel();
	}

	@Override
	public int read(ByteBuffer buffer) throws IOException {
		int start = buffer.position();
		boolean open = decryptInto(buffer);
		boolean receives = open && buffer.position() == start;
		if (receives) {
			open = receive() && decryptInto(buffer);
		}
		this.drained = receives && open && buffer.hasRemaining() && this.socket.isDrained();
		return (open || buffer.position() > start) ? buffer.position() - start : -1;
	}

	@Override
	public boolean isDrained() {
		return this.drained;
	}

	/**
	 * Decrypt until the buffer is full, or no complete record is left.
	 * @return {@code false} at the end of the stream
	 */
	private boolean decryptInto(ByteBuffer buffer) throws IOException {
		while (true) {
			int length = Math.min(this.decrypted.remaining(), buffer.remaining());
			buffer.put(this.decrypted.array(), this.decrypted.position(), length);
			this.decrypted.position(this.decrypted.position() + length);
			if (!buffer.hasRemaining() || !this.received.hasRemaining()) {
				return !this.engine.isInboundDone() || this.decrypted.hasRemaining();
			}
			SSLEngineResult.Status status = decrypt();
			if (status != SSLEngineResult.Status.OK) {
				return status != SSLEngineResult.Status.CLOSED;
			}
			respond();
		}
	}

	private SSLEngineResult.Status decrypt() throws SSLException {
		SSLEngineResult.Status status = this.engine.unwrap(this.received, this.decrypted.clear()).getStatus();
		this.decrypted.flip();
		if (status == SSLEngineResult.Status.BUFFER_OVERFLOW) {
			throw new SSLException("A TLS record is too large");
		}
		return status;
	}

	private boolean receive() throws IOException {
		int read = this.received.compact().hasRemaining() ? this.socket.read(this.received) : -1;
		this.received.flip();
		return read >= 0;
	}

	/**
	 * Respond to a TLS control record, such as a key update. Refuse renegotiation.
	 */
	private void respond() throws IOException {
		this.emptyRecords += this.decrypted.hasRemaining() ? 0 : 1;
		this.periodBytes += this.decrypted.remaining();
		if (this.periodBytes >= PERIOD_BYTES) {
			this.periodBytes = 0;
			this.emptyRecords = 0;
		}
		if (this.emptyRecords > MAX_EMPTY_RECORDS || this.engine.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
			throw new SSLException("The remote side started another handshake, or sends records without data");
		}
		if (this.engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
			sendProtocolRecord();
		}
	}

	private synchronized void sendProtocolRecord() throws IOException {
		// Check again under the lock, because a concurrent write may already have sent
		// the pending TLS control record
		if (this.engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
			encrypt(ByteBuffer.allocate(0));
			flush();
		}
	}

	@Override
	public synchronized void write(ByteBuffer bytes) throws IOException {
		while (flush() && bytes.hasRemaining()) {
			encrypt(bytes);
		}
	}

	@Override
	public synchronized boolean flush() throws IOException {
		if (this.encrypted.hasRemaining()) {
			this.socket.write(this.encrypted);
		}
		return !this.encrypted.hasRemaining();
	}

	/**
	 * Encrypt bytes into at least one TLS record, and append it to the unsent output.
	 */
	private void encrypt(ByteBuffer bytes) throws IOException {
		int capacity = this.encrypted.remaining()
				+ this.recordBytes * Math.min(MAX_RECORDS, 1 + bytes.remaining() / (this.recordBytes / 2));
		if (capacity > (MAX_RECORDS + 2) * this.recordBytes) {
			throw new SSLException("The remote side requests key updates, but does not read");
		}
		ByteBuffer records = (this.encrypted.capacity() >= capacity) ? this.encrypted.compact()
				: ByteBuffer.allocate(capacity).put(this.encrypted);
		this.encrypted = records;
		try {
			do {
				SSLEngineResult result = this.engine.wrap(bytes, records);
				if (result.getStatus() != SSLEngineResult.Status.OK || result.bytesProduced() == 0) {
					throw new SSLException("The TLS connection accepts no further data");
				}
			}
			while (bytes.hasRemaining() && capacity - records.position() >= this.recordBytes);
		}
		finally {
			records.flip();
		}
	}

	@Override
	public void close() {
		this.socket.close();
	}

	/** Thrown if the peer answers the handshake in plain HTTP. */
	@SuppressWarnings("serial")
	public static final class PlainResponseException extends SSLException {

		PlainResponseException(SSLException cause) {
			super(cause.getMessage(), cause);
		}

	}

}
