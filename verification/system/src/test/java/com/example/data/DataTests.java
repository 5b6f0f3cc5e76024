package com.example.data;

import java.util.UUID;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.ArgumentMatchers.isNull;
import static org.mockito.ArgumentMatchers.startsWith;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;

/**
 * Runs the example of {@code docs/operations/data.md} without a database.
 * {@code PostgresFeedVerification} runs it with PostgreSQL.
 */
@SpringBootTest
@Tag("thorough")
class DataTests {

	@MockitoBean
	private JdbcTemplate jdbc;

	@Test
	void changeEntersTheHistory(@Autowired Orders orders) {
		UUID id = new UUID(0, 1);
		orders.save(id, new Order("ann", 4999));
		verify(this.jdbc, timeout(60_000)).update(startsWith("insert into order_history"), any(), eq(id), any(),
				eq("COMMAND"), eq("orders.save"), isNull(), eq(4999L));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ Orders.class, OrderArchive.class })
	static class Application {

	}

}
