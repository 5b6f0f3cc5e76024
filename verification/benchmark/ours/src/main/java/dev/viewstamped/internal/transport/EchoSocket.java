package dev.viewstamped.internal.transport;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.security.SecureRandom;

import dev.viewstamped.internal.transport.websocket.ByteSocket;
import dev.viewstamped.internal.transport.websocket.ChannelSocket;
import dev.viewstamped.internal.transport.websocket.FrameSocket;
import dev.viewstamped.internal.transport.websocket.WebSocketInput;
import dev.viewstamped.internal.transport.websocket.WebSocketOutput;

/**
 * One end of a WebSocket connection that uses only the transport's own read and write
 * path.
 */
public final class EchoSocket implements AutoCloseable, WebSocketInput.Receiver {

	private final ByteSocket socket;

	private final WebSocketInput input;

	private final WebSocketOutput output;

	private final ByteBuffer message;

	private final Receiver receiver;

	private volatile boolean closed;

	private EchoSocket(ByteSocket socket, WebSocketInput input, WebSocketOutput output, int maxMessageBytes,
			Receiver receiver) {
		this.socket = socket;
		this.input = input;
		this.output = output;
		this.message = message(maxMessageBytes);
		this.receiver = receiver;
	}

	/**
	 * Connect to an endpoint.
	 * @param endpoint the endpoint to connect to
	 * @param maxMessageBytes the maximum size of a received message
	 * @param receiver the callback for each message
	 * @return the connection
	 * @throws Exception if the connection fails
	 */
	public static EchoSocket connect(URI endpoint, int maxMessageBytes, Receiver receiver) throws Exception {
		SecureRandom random = new SecureRandom();
		SocketChannel channel = SocketChannel.open(new InetSocketAddress(endpoint.getHost(), endpoint.getPort()));
		channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
		channel.configureBlocking(false);
		ByteSocket socket = new ChannelSocket(channel, ChannelSocket.EMPTY, () -> {
		});
		WebSocketInput input = new WebSocketInput(socket::read, false);
		WebSocketUpgrade upgrade = new WebSocketUpgrade(endpoint, ProtocolRange.SUPPORTED, random);
		socket.write(upgrade.request());
		upgrade.readResponse(input);
		EchoSocket connected = new EchoSocket(socket, input, new WebSocketOutput(socket, random), maxMessageBytes,
				receiver);
		connected.start();
		return connected;
	}

	/**
	 * Echo every message that the peer sends.
	 * @param socket an accepted connection
	 * @param maxMessageBytes the maximum message size
	 */
	static void echo(ByteSocket socket, int maxMessageBytes) {
		new EchoSocket(socket, new WebSocketInput(socket::read, true), new WebSocketOutput(socket, null),
				maxMessageBytes, EchoSocket::send)
			.start();
	}

	private void start() {
		Thread reader = new Thread(this::read, "echo");
		reader.setDaemon(true);
		reader.start();
	}

	private void read() {
		try {
			while (!this.closed) {
				this.input.readFrame(this);
			}
		}
		catch (EOFException ex) {
			close();
		}
		catch (IOException ex) {
			if (!this.closed) {
				throw new IllegalStateException("The connection has failed", ex);
			}
		}
	}

	/**
	 * Allocate a buffer for a message to {@link #send}.
	 * @param bytes the size of the message
	 * @return the buffer to write the message to
	 */
	public static ByteBuffer message(int bytes) {
		return ByteBuffer.allocate(FrameSocket.HEADER_BYTES + bytes).position(FrameSocket.HEADER_BYTES);
	}

	/**
	 * Send a message without copying it.
	 * @param sent the message, preceded by the header space that {@link #message}
	 * reserves
	 * @throws IOException if sending fails
	 */
	public synchronized void send(ByteBuffer sent) throws IOException {
		this.output.writeBinary(sent);
	}

	@Override
	public int maxFrameBytes() {
		return this.message.capacity() - FrameSocket.HEADER_BYTES;
	}

	@Override
	public void onData(ByteBuffer part, boolean last) {
		this.message.put(part);
		if (last) {
			try {
				this.receiver.received(this,
						this.message.duplicate().limit(this.message.position()).position(FrameSocket.HEADER_BYTES));
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
			this.message.clear().position(FrameSocket.HEADER_BYTES);
		}
	}

	@Override
	public synchronized void onPing(ByteBuffer content) throws IOException {
		this.output.writePong(content);
	}

	@Override
	public void onClose(int code) {
		throw new IllegalStateException("The connection was closed with code " + code);
	}

	@Override
	public void close() {
		this.closed = true;
		this.socket.close();
	}

	/**
	 * Callback for received messages.
	 */
	@FunctionalInterface
	public interface Receiver {

		/**
		 * Handle a received message.
		 * @param from the connection that received it
		 * @param message the message, which is valid only until this method returns
		 * @throws IOException if the response cannot be sent
		 */
		void received(EchoSocket from, ByteBuffer message) throws IOException;

	}

}
