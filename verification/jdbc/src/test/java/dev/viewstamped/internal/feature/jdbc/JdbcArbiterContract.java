package dev.viewstamped.internal.feature.jdbc;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.viewstamped.internal.spi.arbiter.Arbiter;
import dev.viewstamped.internal.spi.arbiter.Arbiter.Row;
import dev.viewstamped.jdbc.DatabaseServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests of {@link JdbcArbiter} that run on each real server.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
abstract class JdbcArbiterContract {

	private static final int INSTANCES = 6;

	private static final int AMPLE_SECONDS = 60;

	final DatabaseServer server;

	private final DataSource direct;

	private final Arbiter arbiter;

	JdbcArbiterContract(DatabaseServer server) {
		this.server = server;
		this.direct = new DriverManagerDataSource(server.url());
		this.arbiter = arbiter(this.direct, "shop", AMPLE_SECONDS);
	}

	/**
	 * Return the statement that creates the user {@code shop}, who may not create tables.
	 */
	abstract String createUser();

	@BeforeEach
	void dropTables() throws SQLException {
		this.server.execute("drop table if exists vr_arbiter, flyway_schema_history");
	}

	@AfterAll
	void deleteServer() throws Exception {
		this.server.delete();
	}

	@ParameterizedTest
	@ValueSource(strings = { "TRANSACTION_READ_COMMITTED", "TRANSACTION_SERIALIZABLE" })
	void exactlyOneOfConcurrentReplacementsWins(String isolation) throws Exception {
		try (HikariDataSource pool = pool(INSTANCES)) {
			pool.setTransactionIsolation(isolation);
			Arbiter pooled = arbiter(pool, "shop", AMPLE_SECONDS);
			for (int round = 0; round < 30; round++) {
				Row before = pooled.read();
				List<Boolean> won = together((instance) -> pooled.replace(before, "claim " + instance));
				assertThat(won).containsOnlyOnce(true);
				assertThat(pooled.read().text()).isEqualTo("claim " + won.indexOf(true));
			}
		}
	}

	@Test
	void instancesThatStartTogetherCreateOneTableAndRow() throws Exception {
		try (HikariDataSource pool = pool(INSTANCES)) {
			Arbiter pooled = arbiter(pool, "shop", AMPLE_SECONDS);
			for (int round = 0; round < 20; round++) {
				dropTables();
				assertThat(together((instance) -> pooled.read())).containsOnly(pooled.read());
			}
		}
	}

	@Test
	void noVersionReturnsAfterADeletionOrWithTheSameText() throws Exception {
		Row empty = this.arbiter.read();
		assertThat(empty.text()).isEmpty();
		this.server.execute("delete from vr_arbiter");
		assertThat(this.arbiter.replace(empty, "late")).isFalse();
		Row again = this.arbiter.read();
		assertThat(this.arbiter.replace(empty, "late")).isFalse();
		assertThat(this.arbiter.replace(again, "")).isTrue();
		assertThat(this.arbiter.replace(again, "late")).isFalse();
	}

	@Test
	void claimSurvivesACrashOfTheServer() throws Exception {
		String longest = "x\n".repeat(Arbiter.MAX_LENGTH / 2);
		assertThat(this.arbiter.replace(this.arbiter.read(), longest)).isTrue();
		this.server.crash();
		assertThatIllegalStateException().isThrownBy(this.arbiter::read);
		this.server.start();
		assertThat(this.arbiter.read().text()).isEqualTo(longest);
	}

	@Test
	void installationsHaveTheirOwnRows() {
		for (String name : List.of("shop@a", "shop@b", "x".repeat(300) + "a", "x".repeat(300) + "b", "商店", "书店")) {
			Arbiter own = arbiter(this.direct, name, AMPLE_SECONDS);
			assertThat(own.read().text()).isEmpty();
			assertThat(own.replace(own.read(), "claim")).isTrue();
		}
	}

	@Test
	void claimIsCommittedAndTheConnectionKeepsItsSettings() throws Exception {
		try (Connection connection = DriverManager.getConnection(this.server.url())) {
			connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
			connection.setAutoCommit(false);
			connection.setNetworkTimeout(Runnable::run, 99_000);
			Arbiter single = arbiter(new SingleConnectionDataSource(connection, true), "shop", AMPLE_SECONDS);
			assertThat(single.replace(single.read(), "claim")).isTrue();
			assertThat(this.arbiter.read().text()).isEqualTo("claim");
			assertThat(List.<Object>of(connection.getAutoCommit(), connection.getNetworkTimeout(),
					connection.getTransactionIsolation()))
				.containsExactly(false, 99_000, Connection.TRANSACTION_SERIALIZABLE);
		}
	}

	@Test
	void claimIsNoPartOfASurroundingTransaction() {
		DataSource proxy = new TransactionAwareDataSourceProxy(this.direct);
		Arbiter inside = arbiter(proxy, "shop", AMPLE_SECONDS);
		Row before = inside.read();
		JdbcTemplate application = new JdbcTemplate(proxy);
		new TransactionTemplate(new DataSourceTransactionManager(this.direct)).executeWithoutResult((transaction) -> {
			application.update("insert into vr_arbiter values ('other', '', '')");
			assertThat(inside.replace(before, "claim")).isTrue();
			transaction.setRollbackOnly();
		});
		assertThat(application.queryForList("select claims from vr_arbiter", String.class)).containsExactly("claim");
	}

	@Test
	void userWithoutTheRightToCreateNeedsOnlyAMigration() throws Exception {
		this.server.execute(createUser());
		Arbiter restricted = arbiter(new DriverManagerDataSource(this.server.url().replaceAll("\\?.*", "?user=shop")),
				"shop", AMPLE_SECONDS);
		assertThatIllegalStateException().isThrownBy(restricted::read).withMessageContaining(JdbcArbiter.CREATE);
		this.server.execute(JdbcArbiter.CREATE);
		this.server.execute("grant select, insert, update on vr_arbiter to shop");
		assertThat(restricted.replace(restricted.read(), "claim")).isTrue();
	}

	@Test
	void ownConnectionsNeedNoPoolAndIgnoreATenantsSchema() throws Exception {
		this.server.execute("create schema tenant");
		try (HikariDataSource pool = pool(1); Connection held = pool.getConnection()) {
			held.setSchema("tenant");
			held.setCatalog("tenant");
			Arbiter own = beside(new LazyConnectionDataSourceProxy(pool), AMPLE_SECONDS);
			assertThat(own.replace(own.read(), "claim")).isTrue();
			assertThat(this.arbiter.read().text()).isEqualTo("claim");
		}
	}

	@Test
	void ownConnectionsHaveThePoolsDriverPropertiesAndSchema() throws Exception {
		this.server.execute("create schema configured");
		try (HikariDataSource pool = pool(1)) {
			String[] urlAndUser = this.server.url().split(".user=", 2);
			pool.setJdbcUrl(urlAndUser[0]);
			pool.addDataSourceProperty("user", urlAndUser[1]);
			pool.setSchema("configured");
			pool.setCatalog("configured");
			beside(pool, AMPLE_SECONDS).read();
			assertThat(new JdbcTemplate(this.direct).queryForList("select * from configured.vr_arbiter")).hasSize(1);
		}
	}

	@Test
	void ownConnectionsTimeOutWhateverTheUrlSays() throws Exception {
		Arbiter own = beside(
				new DriverManagerDataSource(this.server.url() + "&connectTimeout=0&socketTimeout=0&sslmode=disable"),
				1);
		this.server.signal("STOP");
		try {
			assertThatIllegalStateException().isThrownBy(own::read);
		}
		finally {
			this.server.signal("CONT");
		}
	}

	static Arbiter beside(DataSource source, int timeoutSeconds) {
		ArbiterDatabase database = ArbiterDatabase.beside(source, timeoutSeconds, System::nanoTime).orElseThrow();
		return new JdbcArbiter(() -> database, "shop", UUID::randomUUID);
	}

	@Test
	void lockedRowFailsACall() throws Exception {
		Row before = this.arbiter.read();
		try (Connection other = this.direct.getConnection(); Statement statement = other.createStatement()) {
			other.setAutoCommit(false);
			statement.execute("update vr_arbiter set claims = 'locked'");
			assertThatIllegalStateException()
				.isThrownBy(() -> arbiter(this.direct, "shop", 1).replace(before, "claim"));
		}
	}

	@Test
	void silentServerFailsACall() throws Exception {
		Row before = this.arbiter.read();
		try (Connection connection = this.direct.getConnection()) {
			Arbiter single = arbiter(new SingleConnectionDataSource(connection, true), "shop", 1);
			this.server.signal("STOP");
			try {
				assertThatIllegalStateException().isThrownBy(() -> single.replace(before, "claim"));
			}
			finally {
				this.server.signal("CONT");
			}
		}
	}

	/**
	 * Flyway refuses a schema that has tables, but no history.
	 */
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void tableIsCreatedAfterTheMigrations(boolean lazy) {
		JdbcTemplate database = new JdbcTemplate(this.direct);
		Applications.runner()
			.withConfiguration(AutoConfigurations.of(FlywayAutoConfiguration.class))
			.withPropertyValues("spring.datasource.url=" + this.server.url(), "spring.application.name=shop")
			.withInitializer((context) -> {
				if (lazy) {
					context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor());
				}
			})
			.run((context) -> {
				assertThat(context).hasNotFailed();
				Awaitility.await()
					.atMost(Duration.ofMinutes(1))
					.ignoreExceptions()
					.until(() -> database.queryForList("select name from vr_arbiter where claims <> ''", String.class),
							List.of("shop@")::equals);
				assertThat(database.queryForList("select * from flyway_schema_history")).isEmpty();
			});
	}

	private HikariDataSource pool(int size) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(this.server.url());
		pool.setMaximumPoolSize(size);
		pool.setAutoCommit(false);
		return pool;
	}

	private static Arbiter arbiter(DataSource source, String name, int timeoutSeconds) {
		ArbiterDatabase database = ArbiterDatabase.through(source, timeoutSeconds, System::nanoTime);
		return new JdbcArbiter(() -> database, name, UUID::randomUUID);
	}

	private static <T> List<T> together(IntFunction<T> call) throws Exception {
		CyclicBarrier barrier = new CyclicBarrier(INSTANCES);
		ExecutorService executor = Executors.newFixedThreadPool(INSTANCES);
		try {
			List<Future<T>> calls = new ArrayList<>();
			for (int i = 0; i < INSTANCES; i++) {
				int instance = i;
				calls.add(executor.submit(() -> {
					barrier.await();
					return call.apply(instance);
				}));
			}
			List<T> results = new ArrayList<>();
			for (Future<T> each : calls) {
				results.add(each.get());
			}
			return results;
		}
		finally {
			executor.shutdownNow();
		}
	}

}
