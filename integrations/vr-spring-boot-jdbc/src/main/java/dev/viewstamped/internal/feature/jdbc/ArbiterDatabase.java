package dev.viewstamped.internal.feature.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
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
 * Runs single statements on the application's database, whatever the defaults of its pool
 * are. Each commits by itself, because a process that paused within a transaction would
 * keep the row locked against the other. The pool limits the wait for a connection.
 */
public final class ArbiterDatabase {

	/** Matches a product name, or a URL with any prefix of a wrapping driver. */
	private static final Pattern SUPPORTED = Pattern
		.compile("(?i)(.+:(?=\\w+[:+]))?(postgresql|mariadb|mysql)([:+].*)?");

	private final DataSource dataSource;

	private final int timeoutSeconds;

	/**
	 * Create an instance without connecting, so that an outage does not delay the start.
	 */
	public ArbiterDatabase(DataSource dataSource, int timeoutSeconds) {
		this.dataSource = (dataSource instanceof TransactionAwareDataSourceProxy proxy
				&& proxy.getTargetDataSource() != null) ? proxy.getTargetDataSource() : dataSource;
		this.timeoutSeconds = timeoutSeconds;
		checkUrl(dataSource);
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

	@SuppressWarnings("try")
	<T extends @Nullable Object> T run(String sql, Execution<T> execution, String... parameters) throws SQLException {
		try (Connection connection = this.dataSource.getConnection()) {
			check(connection.getMetaData().getDatabaseProductName());
			try (Reset timeout = change(connection.getNetworkTimeout(), (this.timeoutSeconds + 1) * 1000,
					(millis) -> connection.setNetworkTimeout(Runnable::run, millis));
					Reset autoCommit = change(connection.getAutoCommit(), true, connection::setAutoCommit);
					Reset readOnly = change(connection.isReadOnly(), false, connection::setReadOnly);
					Reset isolation = change(connection.getTransactionIsolation(),
							Connection.TRANSACTION_READ_COMMITTED, connection::setTransactionIsolation);
					PreparedStatement statement = connection.prepareStatement(sql)) {
				statement.setQueryTimeout(this.timeoutSeconds);
				for (int i = 0; i < parameters.length; i++) {
					statement.setString(i + 1, parameters[i]);
				}
				return execution.apply(statement);
			}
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

	private interface Setter<T> {

		void set(T value) throws SQLException;

	}

	private interface Reset extends AutoCloseable {

		@Override
		void close() throws SQLException;

	}

}
