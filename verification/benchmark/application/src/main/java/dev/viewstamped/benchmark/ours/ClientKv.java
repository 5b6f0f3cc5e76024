package dev.viewstamped.benchmark.ours;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import dev.viewstamped.CommandResult;
import dev.viewstamped.VrOperations;
import dev.viewstamped.benchmark.Kv;
import dev.viewstamped.benchmark.Operation;
import dev.viewstamped.benchmark.Settings;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Accesses this system from a client application without a replica. All lanes share one
 * client.
 */
public class ClientKv implements Kv {

	private final Kv operations;

	/**
	 * Start a client.
	 * @param lanes the number of lanes
	 */
	public ClientKv(int lanes) {
		this((operations) -> (operation) -> operations.submit(new Put(operation.key(), operation.value()))
			.thenApply(CommandResult::value));
	}

	/**
	 * Start a client with a custom workload.
	 * @param use creates the workload from the client's operations
	 */
	protected ClientKv(Function<VrOperations, Kv> use) {
		this.operations = use.apply(Running.APPLICATION.getBean(VrOperations.class));
	}

	@Override
	public CompletableFuture<Long> put(Operation operation) {
		return this.operations.put(operation);
	}

	@Override
	public boolean isReusable() {
		return true;
	}

	/**
	 * The one client application of this process, which all workloads share.
	 */
	private static final class Running {

		static final ConfigurableApplicationContext APPLICATION = new SpringApplicationBuilder(Client.class)
			.web(WebApplicationType.NONE)
			.run("--vr.mode=client", "--vr.members=" + String.join(",", Settings.addresses()),
					"--vr.group=" + GroupMember.GROUP, "--spring.main.banner-mode=off");

	}

	@EnableAutoConfiguration
	static class Client {

	}

}
