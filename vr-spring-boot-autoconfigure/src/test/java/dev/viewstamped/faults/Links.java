package dev.viewstamped.faults;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import org.jspecify.annotations.Nullable;

/**
 * TCP relay through which processes of this machine reach each other, so that one of them
 * can be cut off. As in a network that loses everything, connections stay open, and what
 * was sent arrives when the network works again.
 * <p>
 * Who dials is known by the address: Linux has all of 127.0.0.0/8, and for each process
 * {@code localhost} is another one of them.
 */
final class Links implements AutoCloseable {

	private static final int BUFFER_SIZE = 1 << 16;

	private static final int BACKLOG = 50;

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final List<Closeable> sockets = new CopyOnWriteArrayList<>();

	private @Nullable Integer cutOff;

	/**
	 * Relay between processes.
	 * @param processes number of processes that dial
	 * @param ports where they listen at 127.0.0.1, by process
	 */
	Links(int processes, List<Integer> ports) throws IOException {
		for (int dialer = 0; dialer < processes; dialer++) {
			for (int target = 0; target < ports.size(); target++) {
				ServerSocket server = new ServerSocket(ports.get(target), BACKLOG,
						InetAddress.getByName(localhost(dialer)));
				this.sockets.add(server);
				Link link = new Link(dialer, target, ports.get(target));
				this.threads.execute(() -> accept(server, link));
			}
		}
	}

	/**
	 * What {@code localhost} has to be for a process.
	 */
	static String localhost(int process) {
		return "127.0.%d.1".formatted(process + 1);
	}

	/**
	 * Cut a process off from all others.
	 * @param process the process; {@code null} for none any more
	 */
	synchronized void cutOff(@Nullable Integer process) {
		this.cutOff = process;
		notifyAll();
	}

	private synchronized void await(Link link) throws InterruptedException {
		while (this.cutOff != null && (this.cutOff == link.dialer || this.cutOff == link.target)) {
			wait();
		}
	}

	private void accept(ServerSocket server, Link link) {
		while (!server.isClosed()) {
			try {
				Socket near = server.accept();
				this.sockets.add(near);
				this.threads.execute(() -> connect(near, link));
			}
			catch (IOException ex) {
				// Closed
				return;
			}
		}
	}

	private void connect(Socket near, Link link) {
		try {
			await(link);
			Socket far = new Socket(InetAddress.getLoopbackAddress(), link.port);
			this.sockets.add(far);
			this.threads.execute(() -> copy(far, near, link));
			copy(near, far, link);
		}
		catch (IOException ex) {
			// Nobody listens
			close(near);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private void copy(Socket from, Socket to, Link link) {
		try {
			from.setTcpNoDelay(true);
			InputStream in = from.getInputStream();
			OutputStream out = to.getOutputStream();
			byte[] buffer = new byte[BUFFER_SIZE];
			for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
				await(link);
				out.write(buffer, 0, length);
			}
			await(link);
		}
		catch (IOException ex) {
			// One end is gone, and the other one learns it
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		close(from);
		close(to);
	}

	private void close(Closeable socket) {
		try {
			this.sockets.remove(socket);
			socket.close();
		}
		catch (IOException ex) {
			throw new IllegalStateException("Failed to close a socket", ex);
		}
	}

	@Override
	public void close() {
		this.threads.shutdownNow();
		this.sockets.forEach(this::close);
	}

	private record Link(int dialer, int target, int port) {

	}

}
