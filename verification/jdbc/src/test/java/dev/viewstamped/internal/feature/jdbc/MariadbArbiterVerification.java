package dev.viewstamped.internal.feature.jdbc;

import dev.viewstamped.jdbc.DatabaseServer;

/**
 * Tests the arbiter on Debian's MariaDB.
 */
class MariadbArbiterVerification extends JdbcArbiterContract {

	MariadbArbiterVerification() throws Exception {
		super(DatabaseServer.mariadb());
	}

	@Override
	String createUser() {
		return "grant select on shop.* to shop identified by ''";
	}

}
