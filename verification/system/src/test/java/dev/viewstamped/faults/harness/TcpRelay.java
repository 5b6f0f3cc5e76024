package dev.viewstamped.faults.harness;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import org.jspecify.annotations.Nullable;

import org.springframework.util.unit.DataSize;

/**
 * A TCP relay between local processes that can partition one of them from the others, or
 * cut single links. During a partition, connections stay open and data is held back until
 * the partition heals, as on a network that drops all packets.
 * <p>
 * The relay identifies the connecting process by address. Linux treats all of 127.0.0.0/8
 * as loopback, and each process resolves {@code localhost} to a different address in that
 * range.
 */
public final class TcpRelay implements AutoCloseable {

	private static final int BUFFER_SIZE = 1 << 16;

	private static final int BACKLOG = 50;

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final ExecutorService acceptors = Executors.newCachedThreadPool();

	private final List<Closeable> sockets = new CopyOnWriteArrayList<>();

	private final Set<List<Integer>> cutLinks = new HashSet<>();

	private @Nullable Integer cutOff;

	/** The delay of the bytes that each process receives. */
	private final Map<Integer, Long> nanosPerByte = new ConcurrentHashMap<>();

	/**
	 * Start the relay.
	 * @param processes the number of processes that open connections
	 * @param ports the port on 127.0.0.1 on which each process listens
	 */
	TcpRelay(int processes, List<Integer> ports) throws IOException {
		for (int source = 0; source < processes; source++) {
			for (int target = 0; target < ports.size(); target++) {
				ServerSocket server = new ServerSocket(ports.get(target), BACKLOG,
						InetAddress.getByName(localhost(source)));
				this.sockets.add(server);
				Route route = new Route(source, target, ports.get(target));
				this.acceptors.execute(() -> accept(server, route));
			}
		}
	}

	/**
	 * Return the address to which the given process must resolve {@code localhost}.
	 */
	static String localhost(int process) {
		return "127.0.%d.1".formatted(process + 1);
	}

	/**
	 * Partition a process from all others.
	 * @param process the process, or {@code null} to heal the partition
	 */
	public synchronized void cutOff(@Nullable Integer process) {
		this.cutOff = process;
		notifyAll();
	}

	/**
	 * Hold back what one process sends to another, whichever of them has connected.
	 */
	public synchronized void cut(int from, int to) {
		this.cutLinks.add(List.of(from, to));
	}

	/**
	 * Limit the speed at which a process receives on each of its connections.
	 */
	public void throttle(int process, DataSize perSecond) {
		this.nanosPerByte.put(process, TimeUnit.SECONDS.toNanos(1) / perSecond.toBytes());
	}

	public synchronized void healLinks() {
		this.cutLinks.clear();
		notifyAll();
	}

	private synchronized void await(Route route) throws InterruptedException {
		while (this.cutLinks.contains(List.of(route.source, route.target))
				|| (this.cutOff != null && (this.cutOff == route.source || this.cutOff == route.target))) {
			wait();
		}
	}

	private void accept(ServerSocket server, Route route) {
		while (!server.isClosed()) {
			try {
				Socket inbound = server.accept();
				this.sockets.add(inbound);
				this.threads.execute(() -> connect(inbound, route));
			}
			catch (IOException ex) {
				// The server socket was closed
				return;
			}
		}
	}

	private void connect(Socket inbound, Route route) {
		try {
			await(route);
			Socket outbound = new Socket(InetAddress.getLoopbackAddress(), route.port);
			this.sockets.add(outbound);
			this.threads.execute(() -> copy(outbound, inbound, new Route(route.target, route.source, route.port)));
			copy(inbound, outbound, route);
		}
		catch (IOException ex) {
			// The target is not listening
			close(inbound);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private void copy(Socket from, Socket to, Route route) {
		try {
			from.setTcpNoDelay(true);
			InputStream in = from.getInputStream();
			OutputStream out = to.getOutputStream();
			byte[] buffer = new byte[BUFFER_SIZE];
			for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
				await(route);
				LockSupport.parkNanos(length * this.nanosPerByte.getOrDefault(route.target, 0L));
				out.write(buffer, 0, length);
			}
			await(route);
		}
		catch (IOException ex) {
			// One side has disconnected, so close the other side too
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
		// A port is free only once its thread has returned from accept()
		this.acceptors.close();
	}

	private record Route(int source, int target, int port) {

	}

}
