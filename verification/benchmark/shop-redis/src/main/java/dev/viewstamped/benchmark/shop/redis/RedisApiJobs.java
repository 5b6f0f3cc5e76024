package dev.viewstamped.benchmark.shop.redis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.viewstamped.benchmark.Program;
import dev.viewstamped.benchmark.Settings;
import dev.viewstamped.benchmark.shop.Api;
import dev.viewstamped.benchmark.shop.ApiJobs;
import io.lettuce.core.resource.ClientResources;

import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;

/**
 * Starts the servers of the lineup {@code api}, and connects callers to them. Its
 * instance joins the {@link RedisShop}.
 */
public class RedisApiJobs extends ApiJobs {

	private static final List<String> SYSTEMS = List.of("redis", "redis-always", "redis-replicated");

	private static final int FIRST_PORT = Settings.port(30);

	private final ClientResources resources = ClientResources.create();

	private final Map<String, RedisApi> first = new HashMap<>();

	@Override
	protected Api connect(String system) {
		int port = FIRST_PORT + SYSTEMS.indexOf(system);
		boolean replicated = system.equals(SYSTEMS.getLast());
		RedisApi shared = this.first.computeIfAbsent(system,
				(_) -> start(port, !system.equals(SYSTEMS.getFirst()), replicated));
		// WAIT blocks its connection, so each of those callers needs its own
		return replicated ? new RedisApi(connections(port), true) : shared;
	}

	private RedisApi start(int port, boolean syncs, boolean replicated) {
		startServer(port, syncs);
		LettuceConnectionFactory connections = connections(port);
		RedisApi api = new RedisApi(connections, replicated);
		if (replicated) {
			startServer(port + 1, true, "--replicaof", "127.0.0.1", Integer.toString(port));
			startServer(port + 2, true, "--replicaof", "127.0.0.1", Integer.toString(port));
			api.awaitReplicas(2);
		}
		if (!syncs) {
			api.fill();
		}
		RedisMessageListenerContainer listeners = new RedisMessageListenerContainer();
		listeners.setConnectionFactory(connections);
		listeners.setTaskExecutor(Runnable::run);
		listeners.addMessageListener((message, _) -> heard(message.toString()), ChannelTopic.of(RedisApi.CHANNEL));
		listeners.afterPropertiesSet();
		listeners.start();
		RedisApi consumer = new RedisApi(connections(port), false);
		Thread.ofPlatform().daemon().start(() -> consumer.consume(this::heard));
		return api;
	}

	private static void startServer(int port, boolean syncs, String... options) {
		try {
			Path directory = Files.createDirectories(Settings.data().resolve("redis-" + port));
			Program
				.start(Stream
					.concat(Stream.of("redis-server", "--bind", "127.0.0.1", "--port", Integer.toString(port), "--save",
							"", "--appendonly", syncs ? "yes" : "no", "--appendfsync", "always",
							"--repl-diskless-sync-delay", "0", "--dir", directory.toString()), Stream.of(options))
					.toArray(String[]::new));
			Thread.sleep(1000);
		}
		catch (IOException | InterruptedException ex) {
			throw new IllegalStateException("Redis has not started on port " + port, ex);
		}
	}

	private LettuceConnectionFactory connections(int port) {
		LettuceConnectionFactory connections = new LettuceConnectionFactory(
				new RedisStandaloneConfiguration("127.0.0.1", port),
				LettuceClientConfiguration.builder().clientResources(this.resources).build());
		connections.start();
		return connections;
	}

}
