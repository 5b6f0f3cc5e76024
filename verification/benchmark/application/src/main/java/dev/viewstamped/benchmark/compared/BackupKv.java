package dev.viewstamped.benchmark.compared;

import java.io.IOException;
import java.util.List;

import dev.viewstamped.benchmark.HttpKv;
import dev.viewstamped.benchmark.Settings;

/**
 * Sends commands over HTTP to the last member, which refuses them unless it is a backup.
 */
public class BackupKv extends HttpKv {

	/**
	 * Create a client.
	 * @param lanes the number of lanes
	 * @throws IOException if the client cannot be created
	 */
	public BackupKv(int lanes) throws IOException {
		super(lanes, List.of(Settings.address(Settings.REPLICAS - 1)), "/at-backup/");
	}

}
