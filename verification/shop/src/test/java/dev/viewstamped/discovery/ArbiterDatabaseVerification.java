package dev.viewstamped.discovery;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;

import dev.viewstamped.HeldLock;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.jdbc.DatabaseServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs two processes whose arbiter is a PostgreSQL as applications really use it: with a
 * standby, with a busy pool, behind PgBouncer, and copied by mistake.
 */
@EnabledOnOs(OS.LINUX)
@EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "Network namespaces need root")
@SuppressWarnings("NullAway.Init")
class ArbiterDatabaseVerification extends ShopProcesses {

	private static final String ADDRESS = PrivateNetwork.address(PrivateNetwork.TEST);

	private static final String TAKEOVER = "A takeover (vr.discovery.arbiter)";

	private static final int POOL_SIZE = 10;

	private final List<DatabaseServer> servers = new ArrayList<>();

	private DatabaseServer database;

	private String url;

	@BeforeEach
	void startDatabase() throws Exception {
		this.database = deleteLater(DatabaseServer.postgresql(ADDRESS));
		this.database.execute(Files.readString(Path.of("src/main/resources/schema.sql")));
		this.url = this.database.url();
	}

	@AfterEach
	void deleteDatabases() throws Exception {
		for (DatabaseServer server : this.servers) {
			server.delete();
		}
	}

	@Test
	void onlyTheZoneOfThePromotedStandbyTakesOver() throws Exception {
		DatabaseServer standby = deleteLater(this.database.standby(ADDRESS));
		this.url = "jdbc:postgresql://%1$s:%2$s,%1$s:%3$s/postgres?user=postgres&targetServerType=primary"
			.formatted(ADDRESS, this.database.port(), standby.port());
		openPair();
		PrivateNetwork.run(10, "iptables -A OUTPUT -j DROP -p tcp --dport " + standby.port());
		PrivateNetwork.run(11, "iptables -A OUTPUT -j DROP -p tcp --dport " + this.database.port());
		standby.execute("select pg_promote()");
		partition();
		this.load.endPhase("A takeover with a dead pool");
		await(() -> assertThat(this.database.log().split("canceling wait for synchronous", -1)).hasSizeGreaterThan(3));
		assertThat(log(10)).contains("not confirmed").doesNotContain(TAKEOVER);
		assertThat(log(11)).contains(TAKEOVER);
		this.database.crash();
		this.network.heal(10);
		this.network.heal(11);
		await(() -> assertThat(status(10).get("groupId")).isEqualTo(status(11).get("groupId")));
		awaitNormal(10, 11);
		this.load.verify();
	}

	@Test
	void takeoverNeedsNoConnectionOfThePool() throws Exception {
		this.database.execute("create schema tenant");
		openPair();
		int survivor = backups().get(0);
		this.customer.get(survivor, "/fill-pool");
		JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(this.url));
		await(() -> assertThat(
				jdbc.queryForList("select 1 from pg_stat_activity where query = 'set search_path = tenant'"))
			.hasSize(POOL_SIZE));
		kill(primary());
		this.load.endPhase("A takeover with a full pool");
		assertThat(jdbc.queryForList("select schemaname from pg_tables where tablename = 'vr_arbiter'", String.class))
			.containsExactly("public");
		this.load.verify();
	}

	@Test
	void sessionsBehindPgBouncerKeepTheirIsolation() throws Exception {
		this.database.execute("alter database postgres set default_transaction_isolation = serializable");
		this.database.execute("alter database postgres set log_statement = 'all'");
		this.url = deleteLater(this.database.pgbouncer(ADDRESS)).url();
		openPair();
		kill(primary());
		this.load.endPhase("A takeover behind PgBouncer");
		JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(this.url));
		assertThat(
				IntStream.range(0, 30).mapToObj((i) -> jdbc.queryForObject("show transaction_isolation", String.class)))
			.containsOnly("serializable");
		assertThat(this.database.log()).contains("update vr_arbiter").doesNotContain("SET SESSION");
		this.load.verify();
	}

	@Test
	void instancesWithCopiesOfTheDatabaseDoNotTakeOver() throws Exception {
		open(10);
		await(() -> assertThat(log(10)).contains("The arbiter works"));
		DatabaseServer copy = deleteLater(this.database.standby(ADDRESS));
		copy.execute("select pg_promote()");
		this.database.requireStandby(false);
		this.url = copy.url();
		add(11);
		await(() -> assertThat(log(11)).contains("The arbiter works"));
		for (int host : this.serving) {
			await(() -> assertThat(status(host).path("arbiter").toString()).contains("the same arbiter"));
		}
		partition();
		Thread.sleep(15_000);
		assertThat(log(10) + log(11)).doesNotContain(TAKEOVER);
		this.network.heal(10);
		this.network.heal(11);
		this.load.endPhase("A partition without a takeover");
		this.load.verify();
	}

	private void openPair() throws Exception {
		open(10, 11);
		awaitProtection();
	}

	private void partition() throws Exception {
		this.network.separate(10, List.of(11));
		this.network.separate(11, List.of(10));
	}

	private DatabaseServer deleteLater(DatabaseServer server) {
		this.servers.add(0, server);
		return server;
	}

	@Override
	void start(int host, String dnsName, String databaseName, String... arguments) throws Exception {
		super.start(host, dnsName, databaseName, "--vr.discovery.arbiter=jdbc",
				"--spring.main.sources=" + BusyPool.class.getName());
	}

	@Override
	String databaseUrl(String name) {
		return this.url;
	}

	/**
	 * Lets a tenant's requests hold all connections while they wait for a lock.
	 */
	@RestController
	record BusyPool(JdbcTemplate jdbc, ReplicatedLocks locks) {

		@GetMapping("/fill-pool")
		long fill() throws InterruptedException {
			HeldLock held = Objects.requireNonNull(this.locks.tryLock("busy", Duration.ZERO, Duration.ofHours(1)));
			for (int i = 0; i < POOL_SIZE; i++) {
				new Thread(new FutureTask<>(this::waitWithConnection)).start();
			}
			return held.fencingToken();
		}

		private HeldLock waitWithConnection() throws Exception {
			try (Connection connection = Objects.requireNonNull(this.jdbc.getDataSource()).getConnection();
					Statement statement = connection.createStatement()) {
				statement.execute("set search_path = tenant");
				return this.locks.lock("busy");
			}
		}

	}

}
