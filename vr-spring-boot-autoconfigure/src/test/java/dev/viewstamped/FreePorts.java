package dev.viewstamped;

import java.io.IOException;
import java.net.BindException;
import java.net.ServerSocket;

/**
 * Finds ports for tests that have to name them before anything listens there. They are
 * below those that the system hands out, which other tests might get meanwhile.
 */
public final class FreePorts {

	private FreePorts() {
	}

	/**
	 * Find free ports that follow each other.
	 * @param from where to begin: below 32,000, and far from where other classes do
	 * @param count how many
	 * @return the first one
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
