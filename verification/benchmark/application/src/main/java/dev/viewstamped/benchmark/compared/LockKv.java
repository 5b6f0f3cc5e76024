package dev.viewstamped.benchmark.compared;

import java.io.IOException;
import java.util.List;

import dev.viewstamped.benchmark.HttpKv;
import dev.viewstamped.benchmark.Settings;

/**
 * Takes locks over HTTP at the first or the last member, which refuses unless it has the
 * expected role.
 */
public class LockKv extends HttpKv {

	/**
	 * Create a client.
	 * @param lanes the number of lanes
	 * @param role {@code primary} or {@code backup}
	 * @throws IOException if the client cannot be created
	 */
	public LockKv(int lanes, String role) throws IOException {
		super(lanes, List.of(Settings.address(role.equals("primary") ? 0 : Settings.REPLICAS - 1)),
				"/locks/" + role + "/");
	}

}
