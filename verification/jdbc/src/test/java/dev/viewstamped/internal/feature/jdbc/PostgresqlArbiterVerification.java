package dev.viewstamped.internal.feature.jdbc;

import javax.sql.DataSource;

import dev.viewstamped.internal.spi.arbiter.Arbiter;
import dev.viewstamped.jdbc.DatabaseServer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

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

	@ParameterizedTest
	@ValueSource(strings = { "", "&options=-cclient_min_messages=error", "&options=-csynchronous_commit=local" })
	void writeThatTheStandbyHasNotConfirmedFails(String parameters) throws Exception {
		DataSource source = new DriverManagerDataSource(this.server.url() + parameters);
		Arbiter.Row before = beside(source, 60).read();
		this.server.requireStandby(true);
		try {
			assertThatIllegalStateException().isThrownBy(() -> beside(source, 2).replace(before, "claim"))
				.withMessageContaining("not confirmed");
			assertThat(beside(source, 60).read().text()).as("the write is visible nevertheless").isEqualTo("claim");
		}
		finally {
			this.server.requireStandby(false);
		}
	}

}
