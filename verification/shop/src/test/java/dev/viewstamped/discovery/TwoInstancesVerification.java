package dev.viewstamped.discovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.jdbc.DatabaseServer;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs two processes with PostgreSQL as their arbiter, under one random fault after
 * another. Clients keep calling both, and check every acknowledged write and login. The
 * group must serve while a fault lasts. {@code verification/chaos} starts this test.
 */
@EnabledOnOs(OS.LINUX)
@EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "Network namespaces need root")
class TwoInstancesVerification extends ShopProcesses {

	private final int minutes = Integer.parseInt(System.getProperty("chaos.minutes", "5"));

	private final long seed = Long.parseLong(System.getProperty("chaos.seed", "" + System.currentTimeMillis()));

	private final Random random = new Random(this.seed);

	private final ScheduledExecutorService logins = Executors.newScheduledThreadPool(2);

	/** The cookies of all acknowledged logins. */
	private final List<String> sessions = new CopyOnWriteArrayList<>();

	private final Customer returning = new Customer();

	private final Map<String, List<Long>> outageMillis = new TreeMap<>();

	private @Nullable DatabaseServer server;

	private int nextHost = 12;

	@AfterEach
	void deleteDatabase() throws Exception {
		this.logins.shutdownNow();
		if (this.server != null) {
			this.server.delete();
		}
	}

	@Test
	void noWriteOrSessionIsLost() throws Exception {
		assertThat(this.minutes).as("chaos.minutes").isBetween(1, 120);
		System.out.printf("%d minutes with an arbiter, -Dchaos.seed=%d%n", this.minutes, this.seed);
		this.server = DatabaseServer.postgresql(PrivateNetwork.address(PrivateNetwork.TEST));
		this.server.execute(Files.readString(Path.of("src/main/resources/schema.sql")));
		open(10, 11);
		awaitProtection();
		keepLoggingIn(0);
		keepLoggingIn(1);
		Map<String, Fault> faults = faults();
		List<String> deck = new ArrayList<>();
		long endNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(this.minutes);
		while (System.nanoTime() - endNanos < 0) {
			if (deck.isEmpty()) {
				deck.addAll(faults.keySet());
				Collections.shuffle(deck, this.random);
			}
			String name = deck.remove(0);
			inject(name, Objects.requireNonNull(faults.get(name)));
		}
		this.logins.shutdown();
		assertThat(this.logins.awaitTermination(2, TimeUnit.MINUTES)).isTrue();
		this.load.verify();
		checkSessions(0);
		for (int host : this.serving) {
			assertThat(log(host)).contains("The arbiter works").doesNotContain("Found another group", "are too slow");
		}
		System.out.println("The longest write pause of each fault in ms, with a target of 8000:");
		this.outageMillis.forEach((name, millis) -> System.out.printf("  %-32s %s%n", name, millis));
		System.out.printf("No write and none of %d sessions is lost%n", this.sessions.size());
	}

	private void inject(String name, Fault fault) throws Exception {
		int checked = this.sessions.size();
		int primary = primary();
		int backup = backups().get(0);
		boolean atPrimary = this.random.nextBoolean();
		System.out.printf("%s (the primary is at %d, and the target at %d)%n", name, primary,
				atPrimary ? primary : backup);
		Repair repair = atPrimary ? fault.inject(primary, backup) : fault.inject(backup, primary);
		Duration outage = this.load.endPhase("  During the fault");
		this.outageMillis.computeIfAbsent(name, (key) -> new ArrayList<>()).add(outage.toMillis());
		repair.run();
		awaitProtection();
		this.load.endPhase("  While catching up");
		assertThat(this.sessions).as("new sessions").hasSizeGreaterThan(checked);
		checkSessions(Math.max(0, checked - 5));
	}

	private Map<String, Fault> faults() {
		Map<String, Fault> faults = new LinkedHashMap<>();
		faults.put("Kill", (host, other) -> {
			process(host).kill();
			return () -> start(host, NAME, "shop");
		});
		faults.put("Kill and restart at once", (host, other) -> {
			process(host).kill();
			start(host, NAME, "shop");
			return Repair.NONE;
		});
		faults.put("Lost address", (host, other) -> {
			this.network.isolate(host);
			this.network.ignoreConnections(host);
			kill(host);
			return () -> add(this.nextHost++);
		});
		faults.put("Pause", (host, other) -> pause(host));
		faults.put("Short pause", (host, other) -> briefly(pause(host)));
		faults.put("Partition", (host, other) -> {
			Repair repair = partition(host, other);
			await(() -> assertThat(List.of(status(host), status(other)))
				.anySatisfy((status) -> assertThat(status.path("condition").path("message").asString(""))
					.contains("has taken over")));
			return repair;
		});
		faults.put("Short partition", (host, other) -> briefly(partition(host, other)));
		faults.put("Crash of the database", (host, other) -> {
			server().crash();
			awaitArbiterWarning(host);
			return server()::start;
		});
		faults.put("Silent database", (host, other) -> {
			server().signal("STOP");
			awaitArbiterWarning(host);
			return () -> server().signal("CONT");
		});
		return faults;
	}

	private Repair pause(int host) throws Exception {
		process(host).signal("STOP");
		return () -> process(host).signal("CONT");
	}

	private Repair partition(int host, int other) throws Exception {
		this.network.separate(host, List.of(other));
		this.network.separate(other, List.of(host));
		return () -> {
			this.network.heal(host);
			this.network.heal(other);
		};
	}

	/**
	 * End a fault at about the time of the claim.
	 */
	private Repair briefly(Repair repair) throws Exception {
		Thread.sleep(2000 + this.random.nextInt(2500));
		repair.run();
		return Repair.NONE;
	}

	private void awaitArbiterWarning(int host) {
		await(() -> assertThat(status(host).path("arbiter").path("warning").asString("")).contains("fails"));
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void keepLoggingIn(int index) {
		Customer visitor = new Customer();
		this.logins.scheduleWithFixedDelay(() -> {
			try {
				List<Integer> hosts = List.copyOf(this.serving);
				visitor.useCookie("");
				visitor.logIn(hosts.get(index % hosts.size()));
				this.sessions.add(visitor.cookie());
			}
			catch (IOException | AssertionError | NoSuchElementException ex) {
				// A login that a fault has interrupted is not acknowledged
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		}, 0, 1, TimeUnit.SECONDS);
	}

	private void checkSessions(int from) {
		for (String cookie : this.sessions.stream().skip(from).toList()) {
			this.returning.useCookie(cookie);
			int host = this.serving.get(Math.floorMod(cookie.hashCode(), this.serving.size()));
			int status = Awaitility.await()
				.atMost(Duration.ofMinutes(1))
				.pollDelay(Duration.ZERO)
				.ignoreExceptionsInstanceOf(IOException.class)
				.until(() -> this.returning.send(host, "GET", "/me").statusCode(),
						(code) -> code != 503 && code != 504);
			assertThat(status).as("%s at host %s", cookie, host).isEqualTo(200);
		}
	}

	@Override
	void start(int host, String dnsName, String databaseName, String... arguments) throws Exception {
		super.start(host, dnsName, databaseName, "--vr.discovery.arbiter=jdbc", "--server.servlet.session.timeout=3h");
	}

	@Override
	String databaseUrl(String name) {
		return server().url();
	}

	private DatabaseServer server() {
		return Objects.requireNonNull(this.server);
	}

	private interface Fault {

		Repair inject(int host, int other) throws Exception;

	}

	private interface Repair {

		Repair NONE = () -> {
		};

		void run() throws Exception;

	}

}
