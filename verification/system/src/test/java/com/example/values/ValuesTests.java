package com.example.values;

import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the example in {@code docs/guide/values.md}.
 */
class ValuesTests {

	@Test
	void moduleIsUsedForArgumentsAndValues() {
		new WebApplicationContextRunner().withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class))
			.withUserConfiguration(JsonConfiguration.class, Payees.class)
			.run((context) -> assertThat(context.getBean(Payees.class).add("ann", Iban.parse("DE02")))
				.hasToString("DE02"));
	}

	static class Payees {

		private final ReplicatedMap<String, Iban> payees;

		Payees(ReplicatedState state) {
			this.payees = state.map("payees", String.class, Iban.class);
		}

		@ReplicatedCommand("payees.add")
		Iban add(String name, Iban iban) {
			this.payees.put(name, iban);
			return iban;
		}

	}

}
