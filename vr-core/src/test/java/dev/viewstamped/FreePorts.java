package dev.viewstamped;

import java.io.IOException;
import java.net.BindException;
import java.net.ServerSocket;

/**
 * Finds free ports for tests that must configure a port before binding to it. The ports
 * are below the ephemeral range, so the operating system cannot assign them to another
 * test in the meantime.
 */
public final class FreePorts {

	private FreePorts() {
	}

	/**
	 * Find a range of consecutive free ports.
	 * @param from the first port to try, which should be below 32,000 and far from the
	 * ranges that other test classes use
	 * @param count the number of ports
	 * @return the first port of the range
	 */
	public static int find(int from, int count) throws IOException {
		int first = from;
		for (int port = from; port < first + count; port++) {
			try {
				new ServerSocket(port).close();
			}
			catch (BindException ex) {
				first = port + 1;
			}
		}
		return first;
	}

}
