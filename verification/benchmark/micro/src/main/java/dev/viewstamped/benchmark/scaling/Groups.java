package dev.viewstamped.benchmark.scaling;

import java.net.URI;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

import dev.viewstamped.Command;
import dev.viewstamped.VrOperations;
import dev.viewstamped.benchmark.scaling.Store.GroupOf;
import dev.viewstamped.test.EmbeddedVrCluster;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Groups in this JVM, and a client that calls all of them over the network.
 */
final class Groups implements AutoCloseable {

	private static final int KEYS = 10_000;

	private static final String SECRET = "only-for-this-benchmark";

	private final EmbeddedVrCluster cluster;

	private final ConfigurableApplicationContext client;

	private final VrOperations vr;

	Groups(int groups, int members) {
		this.cluster = EmbeddedVrCluster.of(Store.Application.class)
			.groups(groups)
			.size(members)
			.property("logging.level.root", "error")
			.property("vr.group", "scaling")
			.property("vr.client.secret", SECRET)
			.build();
		this.cluster.start();
		this.client = new SpringApplicationBuilder(Store.Application.class).web(WebApplicationType.NONE)
			.properties("spring.main.banner-mode=off", "logging.level.root=error", "vr.mode=client", "vr.group=scaling",
					"vr.client.secret=" + SECRET, "vr.members=" + URI.create(this.cluster.baseUrl(0)).getAuthority())
			.run();
		this.vr = this.client.getBean(VrOperations.class);
	}

	/**
	 * Return two keys that a group owns.
	 */
	List<Long> keysOf(int group) {
		return LongStream.range(0, KEYS)
			.filter((key) -> this.vr.query(new GroupOf(key)) == group)
			.limit(2)
			.boxed()
			.toList();
	}

	/**
	 * Send commands for random keys for one turn, and return how many complete per
	 * second.
	 */
	double rate(int callers, LongFunction<Command<Void>> commands) {
		return Turn.run(callers, () -> this.vr.execute(commands.apply(ThreadLocalRandom.current().nextInt(KEYS))))
			.callsPerSecond();
	}

	void kill(int group) {
		this.cluster.group(group).kill(0);
	}

	@Override
	public void close() {
		this.client.close();
		this.cluster.close();
	}

}
