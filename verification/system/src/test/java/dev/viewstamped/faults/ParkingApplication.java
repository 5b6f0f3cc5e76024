package dev.viewstamped.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.faults.KeyedApplication.Posted;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/**
 * Appends the events of {@link KeyedApplication} to a file for each listener, which fails
 * while that file does not exist.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({ KeyedApplication.Mailbox.class, KeyedApplication.Pages.class })
class ParkingApplication {

	private final Path receivers;

	ParkingApplication(Environment environment) {
		this.receivers = Path.of(environment.getRequiredProperty("receivers"));
	}

	@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "plain")
	void plain(Posted event) throws IOException {
		append("plain", event);
	}

	@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "keyed", orderingKey = "tenant", concurrency = 4)
	void keyed(Posted event) throws IOException {
		append("keyed", event);
	}

	@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "parking", maxAttempts = 1)
	void parking(Posted event) throws IOException {
		append("parking", event);
	}

	private void append(String listener, Posted event) throws IOException {
		Files.writeString(this.receivers.resolve(listener), event.tenant() + " " + event.number() + "\n",
				StandardOpenOption.APPEND);
	}

}
