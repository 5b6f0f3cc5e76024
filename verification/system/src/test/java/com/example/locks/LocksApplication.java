package com.example.locks;

import org.h2.jdbcx.JdbcDataSource;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * The application that the examples of {@code docs/guide/locks.md} run in.
 */
@SpringBootApplication
class LocksApplication {

	@Bean
	JdbcClient jdbcClient() {
		JdbcDataSource database = new JdbcDataSource();
		database.setURL("jdbc:h2:mem:stock;DB_CLOSE_DELAY=-1");
		return JdbcClient.create(database);
	}

}
