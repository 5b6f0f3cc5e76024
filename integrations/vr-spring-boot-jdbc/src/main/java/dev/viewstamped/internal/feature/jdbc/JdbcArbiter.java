package dev.viewstamped.internal.feature.jdbc;

import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

import dev.viewstamped.internal.spi.arbiter.Arbiter;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.core.NestedExceptionUtils;

/**
 * An {@link Arbiter} in one row of the table {@code vr_arbiter}. Reading creates the
 * table and the row if they are missing, so even the empty text has a random version.
 */
public final class JdbcArbiter implements Arbiter, SmartInitializingSingleton {

	static final String CREATE = "create table if not exists vr_arbiter (name varchar(190) primary key, version varchar(36) not null, claims varchar(4000) not null)";

	private static final Set<String> NO_TABLE = Set.of("42P01", "42S02");

	/**
	 * The SQL states with which the slower of two instances fails to create something.
	 */
	private static final Set<String> EXISTS = Set.of("23000", "23505", "42710", "42P07");

	private final Supplier<ArbiterDatabase> database;

	private final String name;

	private final Supplier<UUID> versions;

	public JdbcArbiter(Supplier<ArbiterDatabase> database, String installation, Supplier<UUID> versions) {
		this.database = database;
		this.name = installation.matches("[ -~]{1,190}") ? installation
				: UUID.nameUUIDFromBytes(installation.getBytes(StandardCharsets.UTF_8)).toString();
		this.versions = versions;
	}

	@Override
	public void afterSingletonsInstantiated() {
		// Fail the start if the database is unsuitable
		Objects.requireNonNull(this.database.get());
	}

	@Override
	public Row read() {
		try {
			Optional<Row> row = selectOrCreateTable();
			if (row.isEmpty()) {
				create("insert into vr_arbiter (name, version, claims) values (?, ?, '')", this.name, nextVersion());
				row = selectOrCreateTable();
			}
			return row.orElseThrow(() -> new SQLException("A new row has disappeared"));
		}
		catch (SQLException ex) {
			throw failure(ex);
		}
	}

	private Optional<Row> selectOrCreateTable() throws SQLException {
		try {
			return this.database.get().run("select version, claims from vr_arbiter where name = ?", (statement) -> {
				try (ResultSet rows = statement.executeQuery()) {
					return rows.next() ? Optional.of(new Row(rows.getString(1), rows.getString(2))) : Optional.empty();
				}
			}, this.name);
		}
		catch (SQLException ex) {
			if (!NO_TABLE.contains(String.valueOf(ex.getSQLState()))) {
				throw ex;
			}
			create(CREATE);
			return Optional.empty();
		}
	}

	private void create(String sql, String... parameters) throws SQLException {
		try {
			this.database.get().run(sql, PreparedStatement::executeUpdate, parameters);
		}
		catch (SQLException ex) {
			if (!EXISTS.contains(String.valueOf(ex.getSQLState()))) {
				throw new SQLException("'" + sql + "' has failed: " + ex.getMessage(), ex);
			}
		}
	}

	@Override
	public boolean replace(Row expected, String text) {
		try {
			return this.database.get()
				.update("update vr_arbiter set version = ?, claims = ? where name = ? and version = ?", nextVersion(),
						text, this.name, expected.version());
		}
		catch (SQLException ex) {
			throw failure(ex);
		}
	}

	private String nextVersion() {
		return this.versions.get().toString();
	}

	private static IllegalStateException failure(SQLException ex) {
		// A pool reports only its own timeout, and has the driver's error as the cause
		Throwable cause = NestedExceptionUtils.getMostSpecificCause(ex);
		String message = String.valueOf(ex.getMessage());
		return new IllegalStateException("The table vr_arbiter cannot be used: " + message
				+ (message.contains(String.valueOf(cause.getMessage())) ? "" : " (" + cause + ")"), ex);
	}

}
