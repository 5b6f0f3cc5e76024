package dev.viewstamped.benchmark.shop.redis;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

import dev.viewstamped.benchmark.Kv;
import dev.viewstamped.benchmark.Operation;
import dev.viewstamped.benchmark.Settings;
import dev.viewstamped.benchmark.shop.Jobs;

/**
 * The load on a shop whose Redis has an append-only file. Each load sets its own sync
 * policy, so that all policies are measured on the same processes.
 */
public final class AppendingJobs implements Kv {

	private final String policy;

	private final Jobs jobs;

	/**
	 * Create the load.
	 * @param lanes the number of customers
	 * @param policyAndJob the value of {@code appendfsync}, a slash, and the job
	 */
	public AppendingJobs(int lanes, String policyAndJob) {
		String[] words = policyAndJob.split("/");
		this.policy = words[0];
		this.jobs = new Jobs(lanes, words[1]);
	}

	@Override
	public void connect() throws IOException {
		try (Socket redis = new Socket("127.0.0.1", Settings.port(RedisShop.REDIS_PORT))) {
			redis.getOutputStream()
				.write(("CONFIG SET appendonly yes appendfsync " + this.policy + "\r\n")
					.getBytes(StandardCharsets.US_ASCII));
			if (redis.getInputStream().read() != '+') {
				throw new IOException("Redis has refused appendfsync " + this.policy);
			}
		}
		this.jobs.connect();
	}

	@Override
	public CompletableFuture<Long> put(Operation operation) {
		return this.jobs.put(operation);
	}

	@Override
	public void close() throws IOException {
		this.jobs.close();
	}

}
