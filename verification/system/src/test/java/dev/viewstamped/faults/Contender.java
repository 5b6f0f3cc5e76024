package dev.viewstamped.faults;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;

import dev.viewstamped.HeldLock;
import dev.viewstamped.ReplicatedLocks;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * A thread that acquires locks in an endless loop and, while holding each one, increments
 * its counter in the {@link GuardedResource}.
 *
 * @param locks the locks
 * @param number the number of distinct lock names
 * @param longestUse the longest time for which it holds a lock
 * @param port the port of the resource
 * @param process the index of this process
 * @param thread the index of this thread
 */
record Contender(ReplicatedLocks locks, int number, Duration longestUse, int port, int process,
		int thread) implements Runnable {

	private static final Log logger = LogFactory.getLog(Contender.class);

	@Override
	public void run() {
		try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), this.port);
				BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream()));
				PrintWriter out = new PrintWriter(socket.getOutputStream(), true)) {
			socket.setTcpNoDelay(true);
			while (true) {
				String name = "lock-" + ThreadLocalRandom.current().nextInt(this.number);
				long requestedAt = System.nanoTime();
				try (HeldLock lock = this.locks.lock(name)) {
					use(lock, requestedAt, in, out);
				}
				catch (RuntimeException ex) {
					logger.warn("No lock '" + name + "'", ex);
				}
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private void use(HeldLock lock, long requestedAt, BufferedReader in, PrintWriter out) throws IOException {
		long from = System.nanoTime();
		if (!lock.isHeld()) {
			return;
		}
		out.printf("read %s %d %d %d %d %d%n", lock.name(), lock.fencingToken(), this.process, this.thread, requestedAt,
				from);
		String counter = in.readLine();
		LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(this.longestUse.toNanos()));
		long until = System.nanoTime();
		if (lock.isHeld() && !counter.equals(GuardedResource.REFUSED)) {
			out.printf("write %s %d %d %d%n", lock.name(), lock.fencingToken(), Long.parseLong(counter) + 1, until);
			in.readLine();
		}
	}

}
