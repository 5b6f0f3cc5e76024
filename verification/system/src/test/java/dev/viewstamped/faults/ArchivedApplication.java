package dev.viewstamped.faults;

import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import javax.sql.DataSource;

import com.example.data.Order;
import com.example.data.OrderArchive;
import com.example.data.Orders;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.VrOperations;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * The orders of the manual. With the property {@code archive}, it is a release that
 * copies them to a database.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({ Orders.class, ArchivedApplication.Filler.class, ArchivedApplication.Pages.class })
class ArchivedApplication {

	@ConditionalOnBooleanProperty("archive")
	@Import(OrderArchive.class)
	@EnableTransactionManagement
	static class WithArchive {

		@Bean
		DataSource dataSource(Environment environment) {
			return new DriverManagerDataSource(environment.getRequiredProperty("database"));
		}

		@Bean
		JdbcTemplate jdbc(DataSource dataSource) {
			return new JdbcTemplate(dataSource);
		}

		@Bean
		DataSourceTransactionManager transactions(DataSource dataSource) {
			return new DataSourceTransactionManager(dataSource);
		}

	}

	static class Filler {

		private final Orders orders;

		Filler(Orders orders) {
			this.orders = orders;
		}

		@ReplicatedCommand("orders.fill")
		void fill(long from, long to) {
			LongStream.range(from, to).forEach((id) -> this.orders.save(new UUID(0, id), new Order("ann", 0)));
		}

	}

	@RestController
	record Pages(Orders orders, Filler filler, VrOperations vr) {

		@PostMapping("/fill/{from}/{to}")
		void fill(@PathVariable long from, @PathVariable long to) {
			this.filler.fill(from, to);
		}

		@PostMapping("/orders/{id}/{cents}")
		void save(@PathVariable long id, @PathVariable long cents) {
			this.orders.save(new UUID(0, id), new Order("bob", cents));
		}

		@DeleteMapping("/orders/{id}")
		void delete(@PathVariable long id) {
			this.orders.delete(new UUID(0, id));
		}

		@GetMapping("/orders")
		String all() {
			return this.vr.read(() -> this.orders.map()
				.entries()
				.map((entry) -> "%s %s %s".formatted(entry.getKey(), entry.getValue().customer(),
						entry.getValue().cents()))
				.collect(Collectors.joining("\n")));
		}

	}

}
