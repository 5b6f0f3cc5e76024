package dev.viewstamped.discovery;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.viewstamped.ChildProcess;
import dev.viewstamped.Launcher;
import org.jspecify.annotations.Nullable;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A network of namespaces with a real DNS server. The test has address 1, the DNS server
 * has address 2, and each further host has a namespace of its own. Needs root.
 */
final class PrivateNetwork {

	static final int TEST = 1;

	private static final int HUB = 2;

	private static final String DOMAIN = "apps.test";

	private final Path directory;

	private final List<Integer> hosts = new ArrayList<>();

	/** The hosts that look up short names below {@code staging}. */
	private final Set<Integer> staging = new HashSet<>();

	private Path logs;

	private @Nullable ChildProcess dns;

	PrivateNetwork(Path directory) {
		this.directory = directory;
		this.logs = directory;
	}

	static String address(int host) {
		return "10.213.72." + host;
	}

	private static String name(int host) {
		return "vrdns" + host;
	}

	void create() throws IOException, InterruptedException {
		Files.writeString(this.directory.resolve("resolv.conf"),
				"nameserver %s\nsearch other.test %s\noptions ndots:5\n".formatted(address(HUB), DOMAIN));
		Files.writeString(this.directory.resolve("staging.conf"),
				"nameserver %s\nsearch staging.%s\noptions ndots:5\n".formatted(address(HUB), DOMAIN));
		publish(Map.of());
		addNamespace(HUB);
		run(HUB, "ip link add hub type bridge");
		configure(HUB, "hub");
		connect(TEST);
		startDns();
	}

	/**
	 * Start a process on a host.
	 */
	ChildProcess start(int host, Launcher launcher) throws IOException, InterruptedException {
		attach(host);
		// The mount is visible only to this process
		String script = "mount --bind %s /etc/resolv.conf && exec \"$@\""
			.formatted(this.staging.contains(host) ? "staging.conf" : "resolv.conf");
		return launch(host, "host-" + host, launcher.through("sh", "-c", script, "sh"));
	}

	/**
	 * Give a host its address, which refuses connections until a process starts there.
	 */
	void attach(int host) throws IOException, InterruptedException {
		if (!this.hosts.contains(host)) {
			addNamespace(host);
			connect(host);
		}
	}

	/**
	 * Leave new connections to a host unanswered. Its open ones still work, and can be
	 * closed.
	 */
	void ignoreConnections(int host) throws IOException, InterruptedException {
		run(host, "iptables -A INPUT -p tcp --syn -j DROP");
	}

	/**
	 * Replace all DNS records.
	 */
	void publish(Map<String, Collection<Integer>> records) throws IOException, InterruptedException {
		List<String> lines = new ArrayList<>();
		records.forEach((name, all) -> all.forEach((host) -> lines.add(address(host) + " " + name + "." + DOMAIN)));
		Files.write(this.directory.resolve("records"), lines);
		if (this.dns != null) {
			this.dns.signal("HUP");
		}
	}

	void startDns() throws IOException {
		Files.deleteIfExists(log("dnsmasq"));
		this.dns = launch(HUB, "dnsmasq", Launcher.of("dnsmasq", "--no-daemon", "--conf-file=/dev/null", "--no-resolv",
				"--no-hosts", "--local=/test/", "--addn-hosts=" + this.directory.resolve("records")));
		// Until then, SIGHUP would end it
		this.dns.awaitReady(Duration.ofSeconds(10), () -> Files.readString(log("dnsmasq")).contains("records"));
	}

	void stopDns() {
		if (this.dns != null) {
			this.dns.kill();
			this.dns = null;
		}
	}

	/**
	 * Drop all packets of a host, except those that it exchanges with the test.
	 */
	void isolate(int host) throws IOException, InterruptedException {
		run(host, "iptables -A INPUT -i vrdns ! -s " + address(TEST) + " -j DROP");
		run(host, "iptables -A OUTPUT -o vrdns ! -d " + address(TEST) + " -j DROP");
	}

	/**
	 * Drop the packets that a host sends to some others.
	 */
	void separate(int host, List<Integer> others) throws IOException, InterruptedException {
		for (int other : others) {
			run(host, "iptables -A OUTPUT -d " + address(other) + " -j DROP");
		}
	}

	void heal(int host) throws IOException, InterruptedException {
		run(host, "iptables -F");
	}

	/**
	 * Send a host's connections to another host to a port of the test instead, as a
	 * sidecar would.
	 */
	void intercept(int host, int target, int port) throws IOException, InterruptedException {
		run(host, "iptables -t nat -A OUTPUT -p tcp -d %s -j DNAT --to-destination %s:%s".formatted(address(target),
				address(TEST), port));
	}

	/**
	 * Let the next processes on a host resolve a short name as {@code name.staging}, as
	 * if they ran in another namespace.
	 */
	void moveToStaging(int host) {
		this.staging.add(host);
	}

	void keepLogsIn(Path folder) throws IOException {
		FileSystemUtils.deleteRecursively(folder);
		this.logs = Files.createDirectories(folder);
	}

	Path log(String name) {
		return this.logs.resolve(name + ".log");
	}

	void delete() throws IOException, InterruptedException {
		stopDns();
		for (int host : this.hosts) {
			run(TEST, "ip netns delete " + name(host));
		}
	}

	private void addNamespace(int host) throws IOException, InterruptedException {
		run(TEST, "ip netns add " + name(host));
		this.hosts.add(host);
		run(host, "ip link set lo up");
	}

	private void connect(int host) throws IOException, InterruptedException {
		run(host, "ip link add vrdns type veth peer name " + name(host) + " netns " + name(HUB));
		run(HUB, "ip link set " + name(host) + " master hub up");
		configure(host, "vrdns");
	}

	private void configure(int host, String device) throws IOException, InterruptedException {
		run(host, "ip address add " + address(host) + "/24 dev " + device);
		// A bridge would otherwise change its hardware address as hosts are added
		run(host, "ip link set %s address 02:00:00:00:00:%02x up".formatted(device, host));
	}

	private ChildProcess launch(int host, String log, Launcher launcher) throws IOException {
		return launcher.through("ip", "netns", "exec", name(host)).directory(this.directory).start(log(log));
	}

	static void run(int host, String command) throws IOException, InterruptedException {
		String line = ((host != TEST) ? "ip netns exec " + name(host) + " " : "") + command;
		Process process = new ProcessBuilder("sh", "-c", line).redirectErrorStream(true).start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(process.waitFor()).as("%s: %s", line, output).isZero();
	}

}
