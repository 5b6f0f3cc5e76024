package dev.viewstamped.internal.feature.jdbc;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Properties;
import java.util.function.Supplier;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariConfigMXBean;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.jdbc.DataSourceUnwrapper;
import org.springframework.jdbc.datasource.AbstractDriverBasedDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.util.ClassUtils;

/**
 * Opens a new connection for each use, with the settings of the application's
 * {@link DataSource}. Its pool may be full or dead at a takeover, and a pooled connection
 * may have a tenant's schema.
 *
 * @param settings is asked for each connection, because credentials can be rotated
 */
record OwnConnections(Supplier<AbstractDriverBasedDataSource> settings) {

	private static final boolean HIKARI_PRESENT = ClassUtils.isPresent("com.zaxxer.hikari.HikariDataSource",
			OwnConnections.class.getClassLoader());

	/**
	 * Return connections like those of a source, or {@code null} if it hides its
	 * settings.
	 */
	static @Nullable OwnConnections like(DataSource source) {
		AbstractDriverBasedDataSource plain = DataSourceUnwrapper.unwrap(source, AbstractDriverBasedDataSource.class);
		if (plain != null) {
			return new OwnConnections(() -> Objects
				.requireNonNull(DataSourceUnwrapper.unwrap(source, AbstractDriverBasedDataSource.class)));
		}
		return HIKARI_PRESENT ? Hikari.like(source) : null;
	}

	/**
	 * Return the configured schema, which MariaDB calls a catalog, if there is one.
	 */
	@Nullable String schema() {
		AbstractDriverBasedDataSource current = this.settings.get();
		return isPostgresql(current) ? current.getSchema() : current.getCatalog();
	}

	Connection open(int timeoutSeconds) throws SQLException {
		AbstractDriverBasedDataSource current = this.settings.get();
		// The last parameters of the URL take precedence over all others
		String timeouts = isPostgresql(current)
				? "connectTimeout=%1$s&socketTimeout=%1$s&cancelSignalTimeout=%1$s".formatted(timeoutSeconds)
				: "connectTimeout=%1$s&socketTimeout=%1$s".formatted(timeoutSeconds * 1000);
		String url = Objects.requireNonNull(current.getUrl());
		SimpleDriverDataSource own = new SimpleDriverDataSource(DriverManager.getDriver(url),
				url + (url.contains("?") ? "&" : "?") + timeouts);
		own.setConnectionProperties(current.getConnectionProperties());
		own.setUsername(current.getUsername());
		own.setPassword(current.getPassword());
		return own.getConnection();
	}

	private static boolean isPostgresql(AbstractDriverBasedDataSource settings) {
		return String.valueOf(settings.getUrl()).contains(":postgresql:");
	}

	private static final class Hikari {

		static @Nullable OwnConnections like(DataSource source) {
			HikariDataSource pool = poolOf(source);
			return (pool != null && pool.getJdbcUrl() != null && pool.getDataSource() == null
					&& pool.getDataSourceClassName() == null)
							? new OwnConnections(() -> settingsOf(Objects.requireNonNull(poolOf(source)))) : null;
		}

		/** Return the current pool, which a refresh-scoped proxy may replace. */
		private static @Nullable HikariDataSource poolOf(DataSource source) {
			return DataSourceUnwrapper.unwrap(source, HikariConfigMXBean.class, HikariDataSource.class);
		}

		private static AbstractDriverBasedDataSource settingsOf(HikariDataSource pool) {
			Properties properties = new Properties();
			pool.getDataSourceProperties().forEach((name, value) -> properties.put(name, value.toString()));
			Credentials credentials = credentialsOf(pool);
			DriverManagerDataSource settings = new DriverManagerDataSource(pool.getJdbcUrl(), properties);
			settings.setUsername(credentials.getUsername());
			settings.setPassword(credentials.getPassword());
			settings.setSchema(pool.getSchema());
			settings.setCatalog(pool.getCatalog());
			return settings;
		}

		/** Ask the same sources as the pool does for a new connection. */
		private static Credentials credentialsOf(HikariDataSource pool) {
			if (pool.getCredentialsProvider() != null) {
				return pool.getCredentialsProvider().getCredentials();
			}
			return Boolean.getBoolean("com.zaxxer.hikari.legacy.supportUserPassDataSourceOverride")
					? Credentials.of(pool.getUsername(), pool.getPassword()) : pool.getCredentials();
		}

	}

}
