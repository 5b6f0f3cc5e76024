package dev.viewstamped.shedlock;

import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Validates our provider contract by running it against ShedLock's own JDBC provider.
 */
@Tag("slow")
@Tag("thorough")
class JdbcLockProviderTests extends LockProviderContract {

	private final JdbcTemplate jdbc;

	JdbcLockProviderTests() {
		JdbcDataSource database = new JdbcDataSource();
		database.setURL("jdbc:h2:mem:shedlock;DB_CLOSE_DELAY=-1");
		this.jdbc = new JdbcTemplate(database);
		this.jdbc.execute("CREATE TABLE shedlock (name VARCHAR(64) PRIMARY KEY, lock_until TIMESTAMP(3), "
				+ "locked_at TIMESTAMP(3), locked_by VARCHAR(255))");
	}

	@AfterEach
	void shutDown() {
		this.jdbc.execute("SHUTDOWN");
	}

	@Override
	ExtensibleLockProvider provider(int process) {
		return new JdbcTemplateLockProvider(this.jdbc);
	}

	/**
	 * The JDBC provider fails this test, because ShedLock's table identifies the holder
	 * only by host.
	 */
	@Override
	@Test
	void overdueRunDoesNotTouchTheLockOfTheNextOne() {
		assertThatExceptionOfType(AssertionError.class).isThrownBy(super::overdueRunDoesNotTouchTheLockOfTheNextOne);
	}

}
