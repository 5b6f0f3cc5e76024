package dev.viewstamped.internal.feature.jdbc;

import dev.viewstamped.jdbc.DatabaseServer;

/**
 * Tests the arbiter on Debian's PostgreSQL.
 */
class PostgresqlArbiterVerification extends JdbcArbiterContract {

	PostgresqlArbiterVerification() throws Exception {
		super(DatabaseServer.postgresql("127.0.0.1"));
	}

	@Override
	String createUser() {
		return "create user shop";
	}

}
