package dev.viewstamped.jdbc;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Debian's PostgreSQL or MariaDB in a temporary folder, with one empty database. The
 * caller supplies the driver.
 */
public final class DatabaseServer {

	private static final boolean ROOT = System.getProperty("user.name").equals("root");

	private final Path directory = Files.createTempDirectory("vr-database");

	private final String account;

	private final int port;

	private String command = "";

	private String url = "";

	private @Nullable Process process;

	private DatabaseServer(String account) throws IOException {
		this.account = account;
		if (ROOT) {
			Files.setOwner(this.directory,
					this.directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(account));
		}
		try (ServerSocket free = new ServerSocket(0)) {
			this.port = free.getLocalPort();
		}
	}

	public static DatabaseServer postgresql(String address) throws Exception {
		return postgresql(address, "initdb -D data -U postgres -A trust --no-sync");
	}

	private static DatabaseServer postgresql(String address, String installation) throws Exception {
		Path programs;
		try (Stream<Path> versions = Files.list(Path.of("/usr/lib/postgresql"))) {
			programs = versions.max(Path::compareTo).orElseThrow().resolve("bin");
		}
		DatabaseServer server = new DatabaseServer("postgres");
		server.install(programs + "/" + installation);
		Files.writeString(server.directory.resolve("data/pg_hba.conf"), "host all,replication all samenet trust\n");
		server.command = "%s/postgres -D data -h %s -p %s -k %s".formatted(programs, address, server.port,
				server.directory);
		server.url = "jdbc:postgresql://%s:%s/postgres?user=postgres".formatted(address, server.port);
		server.start();
		return server;
	}

	/**
	 * Start a synchronous standby of this PostgreSQL.
	 */
	public DatabaseServer standby(String address) throws Exception {
		DatabaseServer standby = postgresql(address,
				"pg_basebackup -D data -U postgres -R -c fast --no-sync -h %s -p %s".formatted(address, this.port));
		requireStandby(true);
		return standby;
	}

	/**
	 * Restart this PostgreSQL with or without synchronous replication. A reload would
	 * take effect at an unknown time.
	 */
	public void requireStandby(boolean required) throws Exception {
		execute("alter system set synchronous_standby_names = '%s'".formatted(required ? "*" : ""));
		crash();
		start();
	}

	/**
	 * Start Debian's PgBouncer in transaction mode in front of this PostgreSQL.
	 */
	public DatabaseServer pgbouncer(String address) throws Exception {
		DatabaseServer proxy = new DatabaseServer("postgres");
		Files.writeString(proxy.directory.resolve("pgbouncer.ini"), """
				[databases]
				postgres = host=%1$s port=%2$s user=postgres
				[pgbouncer]
				listen_addr = %1$s
				listen_port = %3$s
				unix_socket_dir =
				auth_type = any
				pool_mode = transaction
				server_round_robin = 1
				ignore_startup_parameters = extra_float_digits
				""".formatted(address, this.port, proxy.port));
		proxy.command = "/usr/sbin/pgbouncer pgbouncer.ini";
		proxy.url = "jdbc:postgresql://%s:%s/postgres?prepareThreshold=0&user=postgres".formatted(address, proxy.port);
		proxy.start();
		return proxy;
	}

	public int port() {
		return this.port;
	}

	public static DatabaseServer mariadb() throws Exception {
		DatabaseServer server = new DatabaseServer("mysql");
		String options = " --no-defaults --innodb-log-file-size=8M --datadir=" + server.directory.resolve("data");
		server.install("mariadb-install-db" + options + " --auth-root-authentication-method=normal --skip-test-db");
		server.command = "/usr/sbin/mariadbd%s --skip-name-resolve --bind-address=127.0.0.1 --port=%s --socket=%s/socket"
			.formatted(options, server.port, server.directory);
		server.url = "jdbc:mariadb://127.0.0.1:%s/shop?createDatabaseIfNotExist=true&user=root".formatted(server.port);
		server.start();
		return server;
	}

	/**
	 * Return the URL, which ends with the name of the administrator.
	 */
	public String url() {
		return this.url;
	}

	public void execute(String sql) throws SQLException {
		try (Connection connection = DriverManager.getConnection(this.url);
				Statement statement = connection.createStatement()) {
			statement.execute(sql);
		}
	}

	public void start() throws IOException {
		Process started = launch(this.command);
		this.process = started;
		Awaitility.await()
			.atMost(Duration.ofMinutes(2))
			.ignoreExceptionsInstanceOf(SQLException.class)
			.untilAsserted(() -> {
				if (!started.isAlive()) {
					throw new IllegalStateException(log());
				}
				execute("select 1");
			});
	}

	/**
	 * Send a signal to all processes of the server.
	 */
	public void signal(String name) throws IOException, InterruptedException {
		Process server = Objects.requireNonNull(this.process);
		String ids = Stream.concat(Stream.of(server.toHandle()), server.descendants())
			.map((each) -> String.valueOf(each.pid()))
			.collect(Collectors.joining(" "));
		new ProcessBuilder("sh", "-c", "kill -" + name + " " + ids).start().waitFor();
	}

	/**
	 * End the server without a checkpoint.
	 */
	public void crash() throws IOException, InterruptedException {
		signal("CONT");
		// PostgreSQL would otherwise leave its shared memory behind
		signal(this.command.contains("/postgres ") ? "QUIT" : "KILL");
		Objects.requireNonNull(this.process).waitFor();
	}

	public void delete() throws IOException, InterruptedException {
		if (Objects.requireNonNull(this.process).isAlive()) {
			crash();
		}
		FileSystemUtils.deleteRecursively(this.directory);
	}

	private void install(String line) throws IOException, InterruptedException {
		assertThat(launch(line).waitFor()).as(log()).isZero();
	}

	private Process launch(String line) throws IOException {
		List<String> words = new ArrayList<>(ROOT
				? List.of("setpriv", "--reuid", this.account, "--regid", this.account, "--clear-groups") : List.of());
		words.addAll(List.of(line.split(" ", -1)));
		return new ProcessBuilder(words).directory(this.directory.toFile())
			.redirectErrorStream(true)
			.redirectOutput(this.directory.resolve("log").toFile())
			.start();
	}

	public String log() throws IOException {
		return Files.readString(this.directory.resolve("log"));
	}

}
