package dev.viewstamped.autoconfigure;

import java.util.List;

import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the proxies of handler beans.
 */
class HandlerProxyTests {

	private final WebApplicationContextRunner runner = new WebApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class));

	@Test
	void callIsSent() {
		this.runner.withBean(Accounts.class).run((context) -> {
			Accounts accounts = context.getBean(Accounts.class);
			assertThat(accounts.deposit("a", 5)).isEqualTo(5);
			assertThat(accounts.balances(List.of("a"))).containsExactly(5L);
		});
	}

	static class Accounts {

		private final ReplicatedMap<String, Long> balances;

		Accounts(ReplicatedState state) {
			this.balances = state.map("balances", String.class, Long.class);
		}

		@ReplicatedCommand("accounts.deposit")
		long deposit(String id, long cents) {
			this.balances.put(id, cents);
			return cents;
		}

		@ReplicatedQuery("accounts.balances")
		List<Long> balances(List<String> ids) {
			return ids.stream().map(this.balances::get).toList();
		}

	}

}
