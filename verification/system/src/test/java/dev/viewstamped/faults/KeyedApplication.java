package dev.viewstamped.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.IntStream;

import dev.viewstamped.CommandContext;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/**
 * Sends events to a receiver that takes 50 ms. It also runs on releases that ignore the
 * ordering key and the retention.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({ KeyedApplication.Mailbox.class, KeyedApplication.Sender.class, KeyedApplication.Pages.class })
class KeyedApplication {

	static final int KEYS = 64;

	record Posted(int tenant, int number) {
	}

	static class Mailbox {

		private final ReplicatedValue<Integer> rounds;

		private final CommandContext context;

		Mailbox(ReplicatedState state, CommandContext context) {
			this.rounds = state.value("rounds", Integer.class, 0);
			this.context = context;
		}

		/** Publish the next event of each key, and return how many each has had. */
		@ReplicatedCommand("post")
		int post(@IdempotencyKey(retention = "10m") String id) {
			int number = this.rounds.get();
			IntStream.range(0, KEYS).forEach((tenant) -> this.context.publish(new Posted(tenant, number)));
			this.rounds.set(number + 1);
			return number + 1;
		}

		@ReplicatedCommand("hold")
		void hold(@IdempotencyKey(retention = "7d") String id) {
		}

	}

	static class Sender {

		private final Path receiver;

		Sender(Environment environment) {
			this.receiver = Path.of(environment.getRequiredProperty("receiver"));
		}

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "send", orderingKey = "tenant",
				concurrency = 32)
		void send(Posted event) throws IOException, InterruptedException {
			Thread.sleep(50);
			Files.writeString(this.receiver, event.tenant() + " " + event.number() + "\n", StandardOpenOption.APPEND);
		}

	}

	@RestController
	record Pages(Mailbox mailbox) {

		@GetMapping("/post/{id}")
		int post(@PathVariable String id) {
			return this.mailbox.post(id);
		}

		@GetMapping("/hold/{id}")
		void hold(@PathVariable String id) {
			this.mailbox.hold(id);
		}

	}

}
