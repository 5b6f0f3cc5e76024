package dev.viewstamped.benchmark.compared;

import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

import dev.viewstamped.benchmark.HttpKv;
import dev.viewstamped.benchmark.Settings;

/**
 * Takes locks over HTTP at one member, which refuses unless it has the expected role.
 */
public class LockKv extends HttpKv {

	private static final int ATTEMPTS = 300;

	private static final long PAUSE_NANOS = 500_000_000;

	/**
	 * Create a client.
	 * @param lanes the number of lanes
	 * @param role {@code primary} or {@code backup}
	 * @throws IOException if the client cannot be created
	 */
	public LockKv(int lanes, String role) throws IOException {
		super(lanes, List.of(findMember(role)), "/locks/" + role + "/");
	}

	/**
	 * Wait for a member with the role. Slow syncs can make the first primary hand over
	 * during its first lock, so a member must grant two.
	 */
	private static String findMember(String role) throws IOException {
		for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
			String address = Settings.address(attempt % Settings.REPLICAS);
			URL probe = URI.create("http://" + address + "/locks/" + role + "/probe").toURL();
			if (grantsLock(probe) && grantsLock(probe)) {
				return address;
			}
			LockSupport.parkNanos(PAUSE_NANOS);
		}
		throw new IOException("No member has granted a lock as a " + role);
	}

	private static boolean grantsLock(URL probe) throws IOException {
		HttpURLConnection connection = (HttpURLConnection) probe.openConnection();
		connection.setRequestMethod("PUT");
		try {
			return connection.getResponseCode() == HttpURLConnection.HTTP_OK;
		}
		catch (ConnectException ex) {
			// The member is still starting
			return false;
		}
	}

}
