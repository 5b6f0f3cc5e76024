package dev.viewstamped.internal.feature.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

import javax.sql.DataSource;

import dev.viewstamped.internal.spi.StartupException;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;

/**
 * Runs the arbiter's statements. Each commits by itself, because a process that paused
 * within a transaction would keep the row locked against the other. None changes the
 * state of its session, which a proxy such as PgBouncer would pass on to the application.
 */
public final class ArbiterDatabase {

	/** Matches a product name, or a URL with any prefix of a wrapping driver. */
	private static final Pattern SUPPORTED = Pattern
		.compile("(?i)(.+:(?=\\w+[:+]))?(postgresql|mariadb|mysql)([:+].*)?");

	private static final String TABLE = "vr_arbiter";

	/** Overrides a laxer default of the session, for one transaction. */
	private static final String SYNCHRONOUS = " and set_config('synchronous_commit', 'on', true) = 'on'";

	private static final String SERIALIZATION_FAILURE = "40001";

	private static final String WARNING_CLASS = "01";

	private final Connector connector;

	private final @Nullable String schema;

	private final LongSupplier nanoTime;

	private final int timeoutSeconds;

	private ArbiterDatabase(Connector connector, @Nullable String schema, int timeoutSeconds, LongSupplier nanoTime) {
		this.connector = connector;
		this.schema = schema;
		this.timeoutSeconds = timeoutSeconds;
		this.nanoTime = nanoTime;
	}

	/**
	 * Use the connections of a source, without connecting yet.
	 */
	public static ArbiterDatabase through(DataSource source, int timeoutSeconds, LongSupplier nanoTime) {
		checkUrl(source);
		DataSource target = (source instanceof TransactionAwareDataSourceProxy proxy
				&& proxy.getTargetDataSource() != null) ? proxy.getTargetDataSource() : source;
		return new ArbiterDatabase(target::getConnection, null, timeoutSeconds, nanoTime);
	}

	/**
	 * Use separate connections with the settings of a source, without connecting yet.
	 * @return the database, or nothing if the source hides its settings
	 */
	public static Optional<ArbiterDatabase> beside(DataSource source, int timeoutSeconds, LongSupplier nanoTime) {
		checkUrl(source);
		return Optional.ofNullable(OwnConnections.like(source))
			.map((own) -> new ArbiterDatabase(() -> own.open(timeoutSeconds), own.schema(), timeoutSeconds, nanoTime));
	}

	private static void checkUrl(DataSource source) {
		if (source instanceof DelegatingDataSource proxy && proxy.getTargetDataSource() != null) {
			checkUrl(proxy.getTargetDataSource());
		}
		else if (source instanceof EmbeddedDatabase) {
			check("embedded");
		}
		BeanWrapper pool = new BeanWrapperImpl(source);
		for (String property : List.of("jdbcUrl", "url")) {
			if (pool.isReadableProperty(property) && pool.getPropertyValue(property) instanceof String url
					&& !url.isEmpty()) {
				// The rest may contain a password
				check(url.split("[/;?@]", 2)[0]);
			}
		}
	}

	private static void check(String database) {
		if (!SUPPORTED.matcher(database).matches()) {
			throw StartupException.ofProperty("vr.discovery.arbiter", "jdbc", "the database is '" + database
					+ "', and not PostgreSQL, MariaDB or MySQL. With an embedded one, each instance would have its own arbiter",
					"Use a server that all instances share, or remove the property.");
		}
	}

	/**
	 * Run an update that ends with a condition.
	 * @return whether it has changed a row
	 * @throws SQLException unless the database has confirmed the outcome in full
	 */
	boolean update(String sql, String... parameters) throws SQLException {
		try (Connection connection = this.connector.open()) {
			boolean postgresql = connection.getMetaData().getDatabaseProductName().equals("PostgreSQL");
			return run(connection, postgresql ? sql + SYNCHRONOUS : sql, this::executeConfirmed, parameters);
		}
		catch (SQLException ex) {
			if (SERIALIZATION_FAILURE.equals(ex.getSQLState())) {
				return false;
			}
			throw ex;
		}
	}

	/**
	 * If its wait for a standby is cancelled, PostgreSQL reports success with a warning,
	 * which a session can suppress. A result after the timeout thus proves nothing
	 * either.
	 */
	private boolean executeConfirmed(PreparedStatement statement) throws SQLException {
		long startNanos = this.nanoTime.getAsLong();
		boolean changed = statement.executeUpdate() == 1;
		for (SQLWarning warning = statement.getWarnings(); warning != null; warning = warning.getNextWarning()) {
			if (String.valueOf(warning.getSQLState()).startsWith(WARNING_CLASS)) {
				throw new SQLException("A write was not confirmed: " + warning.getMessage());
			}
		}
		// The driver's timer is less precise than this clock
		if (this.nanoTime.getAsLong() - startNanos > TimeUnit.SECONDS.toNanos(this.timeoutSeconds) / 10 * 9) {
			throw new SQLException("A write was not confirmed in time. Check the database's synchronous replicas");
		}
		return changed;
	}

	<T extends @Nullable Object> T run(String sql, Execution<T> execution, String... parameters) throws SQLException {
		try (Connection connection = this.connector.open()) {
			return run(connection, sql, execution, parameters);
		}
	}

	@SuppressWarnings("try")
	private <T extends @Nullable Object> T run(Connection connection, String sql, Execution<T> execution,
			String... parameters) throws SQLException {
		check(connection.getMetaData().getDatabaseProductName());
		String quote = connection.getMetaData().getIdentifierQuoteString();
		String table = (this.schema != null) ? quote + this.schema + quote + "." + TABLE : TABLE;
		try (Reset timeout = change(connection.getNetworkTimeout(), (this.timeoutSeconds + 1) * 1000,
				(millis) -> connection.setNetworkTimeout(Runnable::run, millis));
				Reset autoCommit = change(connection.getAutoCommit(), true, connection::setAutoCommit);
				PreparedStatement statement = connection.prepareStatement(sql.replace(TABLE, table))) {
			statement.setQueryTimeout(this.timeoutSeconds);
			for (int i = 0; i < parameters.length; i++) {
				statement.setString(i + 1, parameters[i]);
			}
			return execution.apply(statement);
		}
	}

	private static <T> Reset change(T current, T wanted, Setter<T> setter) throws SQLException {
		if (current.equals(wanted)) {
			return () -> {
			};
		}
		setter.set(wanted);
		return () -> setter.set(current);
	}

	interface Execution<T extends @Nullable Object> {

		T apply(PreparedStatement statement) throws SQLException;

	}

	private interface Connector {

		Connection open() throws SQLException;

	}

	private interface Setter<T> {

		void set(T value) throws SQLException;

	}

	private interface Reset extends AutoCloseable {

		@Override
		void close() throws SQLException;

	}

}
