package com.example.brokers;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import com.example.brokers.ListenerScenarios.Script;
import dev.viewstamped.messaging.ListenerContainerConfigurer;
import org.junit.jupiter.api.Test;

import org.springframework.cloud.stream.binding.BindingsLifecycleController;
import org.springframework.cloud.stream.config.ListenerContainerCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.messaging.support.ErrorMessage;
import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The {@link ListenerScenarios} for a consumer of Spring Cloud Stream, with an error
 * handler that drops a message, and with customizers of its own.
 */
abstract class StreamScenarios extends ListenerScenarios {

	private static final String BINDING = "consumer-in-0";

	void startStream(String... binderProperties) {
		String prefix = "spring.cloud.stream.bindings." + BINDING;
		start(Functions.class,
				StringUtils.concatenateStringArrays(binderProperties,
						new String[] { "spring.cloud.function.definition=consumer", prefix + ".destination=test",
								prefix + ".group=workers", prefix + ".error-handler-definition=errorHandler",
								prefix + ".consumer.back-off-initial-interval=1" }));
	}

	@Test
	void customizerOfTheApplicationStillRuns() {
		assertThat(this.context.getBean(Functions.class).customized).containsExactly("workers");
	}

	@Override
	void stopListener() {
		this.context.getBean(BindingsLifecycleController.class).stop(BINDING);
	}

	@Override
	void startListener() {
		this.context.getBean(BindingsLifecycleController.class).start(BINDING);
	}

	static class Functions {

		private final List<String> customized = new CopyOnWriteArrayList<>();

		@Bean
		Consumer<String> consumer(Script script) {
			return script::on;
		}

		@Bean
		Consumer<ErrorMessage> errorHandler(Script script) {
			return (error) -> script.failed.add(error.getPayload());
		}

		@Bean
		<C> ListenerContainerCustomizer<C> customizer(ListenerContainerConfigurer configurer) {
			return (container, destination, group) -> {
				configurer.configure(container);
				this.customized.add(group);
			};
		}

	}

}
