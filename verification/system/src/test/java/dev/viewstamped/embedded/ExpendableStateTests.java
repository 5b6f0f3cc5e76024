package dev.viewstamped.embedded;

import dev.viewstamped.Command;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.group.ReplicaGroup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests which applications may continue by themselves from an incomplete log.
 */
@Tag("thorough")
class ExpendableStateTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			declares=nothing                                                               | true
			vr.cache.shared.prices.time-to-live=1h vr.cache.shared.prices.reloadable=true  | true
			vr.cache.shared.tokens.time-to-live=1h                                         | false
			declares=map                                                                   | false
			declares=command                                                               | false
			declares=outbox                                                                | false
			""")
	void declarationCountsBeforeAnythingIsStored(String properties, boolean expendable) {
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
			.web(WebApplicationType.NONE)
			.properties("vr.cache.enabled=true")
			.properties(properties.split(" "))
			.run()) {
			assertThat(context.getBean(ReplicaGroup.class).service().isExpendable()).isEqualTo(expendable);
		}
	}

	@EnableAutoConfiguration
	static class Application {

		@Bean
		@ConditionalOnProperty(name = "declares", havingValue = "map")
		ReplicatedMap<String, String> seats(ReplicatedState state) {
			return state.map("seats", String.class, String.class);
		}

		@Bean
		@ConditionalOnProperty(name = "declares", havingValue = "command")
		Greeter greeter() {
			return new Greeter();
		}

		@Bean
		@ConditionalOnProperty(name = "declares", havingValue = "outbox")
		Mailer mailer() {
			return new Mailer();
		}

	}

	record Greet(String name) implements Command<String> {
	}

	record Greeted(String name) {
	}

	static class Greeter {

		@ReplicatedCommand
		String greet(Greet command) {
			return "Hello " + command.name();
		}

	}

	static class Mailer {

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "Mailer.on")
		void on(Greeted event) {
		}

	}

}
