package dev.viewstamped.autoconfigure;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;

import dev.viewstamped.FreePorts;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.autoconfigure.ThreeApplicationsTests.Append;
import dev.viewstamped.autoconfigure.ThreeApplicationsTests.Application;
import dev.viewstamped.autoconfigure.ThreeApplicationsTests.Read;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Base class of tests in which applications with real web servers find each other by
 * discovery.
 */
public abstract class DiscoveringApplications {

	protected static final Duration TIMEOUT = Duration.ofSeconds(60);

	protected static final String ALONE = "--vr.discovery.min-instances=1";

	protected static final String DURABLE = "--vr.storage.mode=durable";

	protected final Map<Integer, ConfigurableApplicationContext> running = new HashMap<>();

	/** The instances that the lookup of each instance returns. */
	protected volatile IntFunction<List<Integer>> answers = (index) -> List.of(0, 1, 2);

	@TempDir
	protected Path directory;

	protected int firstPort;

	@BeforeEach
	void findPorts() throws IOException {
		this.firstPort = FreePorts.find(17_500, 6);
	}

	@AfterEach
	void killAll() {
		List.copyOf(this.running.keySet()).forEach(this::kill);
	}

	protected Path staleBackup(int index) throws IOException {
		Path backup = this.directory.resolve("backup");
		HttpURLConnection download = (HttpURLConnection) URI
			.create("http://" + address(index) + "/vr/operator/backup?consistency=stale")
			.toURL()
			.openConnection();
		download.setRequestMethod("POST");
		download.setRequestProperty("VR-Secret", "hush-hush-hush-hush");
		try (InputStream in = download.getInputStream()) {
			Files.copy(in, backup);
		}
		return backup;
	}

	protected String append(int index, String text) {
		return Awaitility.await()
			.atMost(TIMEOUT)
			.ignoreExceptionsInstanceOf(ReplicaUnavailableException.class)
			.until(() -> group(index).node().report().isAvailable()
					? group(index).operations().execute(new Append(text)) : "", (result) -> !result.isEmpty());
	}

	/** An acknowledged command is on a quorum, which need not include its caller. */
	protected void awaitApplied(int index, String text) {
		Awaitility.await()
			.atMost(TIMEOUT)
			.until(() -> group(index).operations().query(new Read(), ReadOptions.stale()), text::equals);
	}

	protected void awaitCondition(int index, String text) {
		Awaitility.await()
			.atMost(TIMEOUT)
			.untilAsserted(() -> assertThat(String.valueOf(group(index).node().report().condition())).contains(text));
	}

	protected ReplicaReport replica(int index) {
		return Objects.requireNonNull(group(index).node().report().replica());
	}

	protected ReplicaGroup group(int index) {
		return Objects.requireNonNull(this.running.get(index)).getBean(ReplicaGroup.class);
	}

	protected String address(int index) {
		return "127.0.0.1:" + (this.firstPort + index);
	}

	protected void start(int index, String... args) {
		VrDiscovery discovery = () -> this.answers.apply(index).stream().map(this::address).toList();
		this.running.put(index,
				application(index)
					.initializers((context) -> context.getBeanFactory().registerSingleton("discovery", discovery))
					.run(args));
	}

	protected SpringApplicationBuilder application(int index) {
		return new SpringApplicationBuilder(Application.class).web(WebApplicationType.SERVLET)
			.properties("spring.main.banner-mode=off", "server.shutdown=immediate",
					"server.port=" + (this.firstPort + index), "vr.transport.secret=hush-hush-hush-hush",
					"vr.timing.request-timeout=30s", "vr.storage.mode=memory",
					"vr.storage.directory=" + this.directory.resolve(String.valueOf(index)));
	}

	protected void kill(int index) {
		group(index).kill();
		Objects.requireNonNull(this.running.remove(index)).close();
	}

}
