package dev.viewstamped.integration;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

import org.springframework.core.io.ClassPathResource;
import org.springframework.integration.jdbc.lock.DefaultLockRepository;
import org.springframework.integration.jdbc.lock.JdbcLockRegistry;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.support.JdbcTransactionManager;

/**
 * Validates the lock registry contract itself by running it against Spring Integration's
 * JDBC registry.
 */
@Tag("slow")
@Tag("thorough")
class JdbcLockRegistryTests extends LockRegistryContract<JdbcLockRegistry> {

	private static final JdbcDataSource DATABASE = new JdbcDataSource();

	private final List<DefaultLockRepository> repositories = new ArrayList<>();

	@BeforeAll
	static void createTables() {
		DATABASE.setURL("jdbc:h2:mem:locks;DB_CLOSE_DELAY=-1");
		new ResourceDatabasePopulator(new ClassPathResource("org/springframework/integration/jdbc/schema-h2.sql"))
			.execute(DATABASE);
	}

	@AfterAll
	static void shutDown() {
		new JdbcTemplate(DATABASE).execute("SHUTDOWN");
	}

	@AfterEach
	void close() {
		this.repositories.forEach(DefaultLockRepository::close);
	}

	@Override
	JdbcLockRegistry registry(int process) {
		DefaultLockRepository repository = new DefaultLockRepository(DATABASE);
		repository.setTransactionManager(new JdbcTransactionManager(DATABASE));
		repository.afterPropertiesSet();
		repository.afterSingletonsInstantiated();
		this.repositories.add(repository);
		JdbcLockRegistry registry = new JdbcLockRegistry(repository);
		registry.setIdleBetweenTries(Duration.ofMillis(5));
		return registry;
	}

}
