package dev.viewstamped.internal.io.transport;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.security.SecureRandom;

import dev.viewstamped.internal.io.websocket.ByteSocket;
import dev.viewstamped.internal.io.websocket.ChannelSocket;
import dev.viewstamped.internal.io.websocket.FrameSocket;
import dev.viewstamped.internal.io.websocket.WebSocketInput;
import dev.viewstamped.internal.io.websocket.WebSocketOutput;

/**
 * One end of a WebSocket connection as a link has it: the same reading and writing, and
 * nothing else.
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
	 * Connect.
	 * @param endpoint where to
	 * @param maxMessageBytes size of the largest message that is received
	 * @param receiver takes each message
	 * @return the connection
	 * @throws Exception if that fails
	 */
	public static EchoSocket dial(URI endpoint, int maxMessageBytes, Receiver receiver) throws Exception {
		SecureRandom random = new SecureRandom();
		SocketChannel channel = SocketChannel.open(new InetSocketAddress(endpoint.getHost(), endpoint.getPort()));
		channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
		channel.configureBlocking(false);
		ByteSocket socket = new ChannelSocket(channel, ChannelSocket.NOTHING, () -> {
		});
		WebSocketInput input = new WebSocketInput(socket::read, false);
		WebSocketUpgrade upgrade = new WebSocketUpgrade(endpoint, ProtocolRange.SPOKEN, random);
		socket.write(upgrade.request());
		upgrade.readAnswer(input);
		EchoSocket dialled = new EchoSocket(socket, input, new WebSocketOutput(socket, random), maxMessageBytes,
				receiver);
		dialled.start();
		return dialled;
	}

	/**
	 * Send back whatever the other end sends.
	 * @param socket a connection that was accepted
	 * @param maxMessageBytes size of the largest message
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
	 * Make room for a message to {@link #send}.
	 * @param bytes its size
	 * @return where it is written
	 */
	public static ByteBuffer message(int bytes) {
		return ByteBuffer.allocate(FrameSocket.HEADER_BYTES + bytes).position(FrameSocket.HEADER_BYTES);
	}

	/**
	 * Send a message from where it is.
	 * @param sent the message, with the room that {@link #message} leaves before it
	 * @throws IOException if that fails
	 */
	public synchronized void send(ByteBuffer sent) throws IOException {
		this.output.writeBinary(sent);
	}

	@Override
	public int maxFrameBytes() {
		return this.message.capacity() - FrameSocket.HEADER_BYTES;
	}

	@Override
	public void received(ByteBuffer part, boolean last) {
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
	public synchronized void pinged(ByteBuffer content) throws IOException {
		this.output.writePong(content);
	}

	@Override
	public void closed(int code) {
		throw new IllegalStateException("The connection was closed with code " + code);
	}

	@Override
	public void close() {
		this.closed = true;
		this.socket.close();
	}

	/**
	 * Takes messages.
	 */
	@FunctionalInterface
	public interface Receiver {

		/**
		 * Called with each message.
		 * @param from the connection that it came on
		 * @param message the message, valid until this returns
		 * @throws IOException if it could not be answered
		 */
		void received(EchoSocket from, ByteBuffer message) throws IOException;

	}

}
