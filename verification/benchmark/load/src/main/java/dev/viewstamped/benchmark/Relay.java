package dev.viewstamped.benchmark;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;

/**
 * Forwards the connections of one local port to another, and delays their bytes as a
 * network would. It needs no privileges or kernel module, and runs until the process
 * ends.
 */
public final class Relay {

	private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

	private static final int BUFFER_BYTES = 1 << 16;

	private final int targetPort;

	private final long delayNanos;

	private Relay(int targetPort, long delayNanos) {
		this.targetPort = targetPort;
		this.delayNanos = delayNanos;
	}

	/**
	 * Start to listen on a port, and add a delay to each direction of its connections.
	 */
	public static void start(int port, int targetPort, long delayNanos) throws IOException {
		ServerSocket server = new ServerSocket(port, 0, LOOPBACK);
		Relay relay = new Relay(targetPort, delayNanos);
		inBackground(() -> {
			try {
				while (true) {
					relay.connect(server.accept());
				}
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		});
	}

	private void connect(Socket caller) throws IOException {
		try {
			Socket target = new Socket(LOOPBACK, this.targetPort);
			forward(caller, target);
			forward(target, caller);
		}
		catch (IOException ex) {
			// The target has not started yet, and the caller retries
			caller.close();
		}
	}

	private void forward(Socket from, Socket to) throws IOException {
		to.setTcpNoDelay(true);
		BlockingQueue<Segment> inFlight = new LinkedBlockingQueue<>();
		inBackground(() -> receive(from, inFlight));
		inBackground(() -> deliver(inFlight, to));
	}

	private void receive(Socket from, BlockingQueue<Segment> inFlight) {
		byte[] buffer = new byte[BUFFER_BYTES];
		try {
			InputStream in = from.getInputStream();
			for (int length = in.read(buffer); length > 0; length = in.read(buffer)) {
				inFlight.add(new Segment(Arrays.copyOf(buffer, length), System.nanoTime() + this.delayNanos));
			}
		}
		catch (IOException ex) {
			System.out.println("A relayed connection has ended: " + ex);
		}
		inFlight.add(new Segment(new byte[0], 0));
	}

	private static void deliver(BlockingQueue<Segment> inFlight, Socket to) {
		try (to) {
			for (Segment next = inFlight.take(); next.bytes().length > 0; next = inFlight.take()) {
				while (next.dueNanos() - System.nanoTime() > 0) {
					LockSupport.parkNanos(next.dueNanos() - System.nanoTime());
				}
				to.getOutputStream().write(next.bytes());
			}
		}
		catch (IOException | InterruptedException ex) {
			System.out.println("A relayed connection has ended: " + ex);
		}
	}

	private static void inBackground(Runnable task) {
		Thread thread = new Thread(task, "relay");
		thread.setDaemon(true);
		thread.start();
	}

	/** Bytes on their way, or none at the end of the stream. */
	private record Segment(byte[] bytes, long dueNanos) {
	}

}
