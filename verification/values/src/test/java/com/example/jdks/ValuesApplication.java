package com.example.jdks;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

import com.example.stored.JavaValues;
import com.example.stored.KotlinValues;
import com.example.stored.Sample;
import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.stereotype.Component;
import org.springframework.util.Assert;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * The application of {@link JdkChangeVerification}. It has one value of each kind in its
 * entries, timers, events, arguments and remembered results.
 */
@SpringBootApplication(proxyBeanMethods = false)
public class ValuesApplication {

	private static final int JDK = Runtime.version().feature();

	public static void main(String[] arguments) {
		SpringApplication.run(ValuesApplication.class, arguments);
	}

	record Values(JavaValues java, KotlinValues kotlin) {

		Values() {
			this(new JavaValues(), new KotlinValues());
		}

		void check() {
			List<Sample> expected = Sample.all();
			List<Sample> actual = Sample.in(this.java, this.kotlin);
			List<Sample> changed = IntStream.range(0, expected.size())
				.filter((i) -> !expected.get(i).isSameAs(actual.get(i).value()))
				.mapToObj(expected::get)
				.toList();
			Assert.state(changed.isEmpty(), () -> "These values have changed: " + changed);
		}

	}

	/** Values and the JDK that has written their JSON. */
	record Written(Values values, int jdk, long opNumber) {
	}

	record Timer(Written written) implements Command<Void> {
	}

	record Event(Written written) {
	}

	record Received(String what) implements Command<Void> {
	}

	@Component
	static class Store {

		private final ReplicatedMap<String, Written> entries;

		private final ReplicatedMap<String, Boolean> received;

		private final CommandContext context;

		Store(ReplicatedState state, CommandContext context) {
			this.entries = state.map("entries", String.class, Written.class);
			this.received = state.map("received", String.class, Boolean.class);
			this.context = context;
		}

		@ReplicatedCommand("values.put")
		public Written put(@IdempotencyKey String key, Values values) {
			Written written = new Written(values, JDK, this.context.opNumber());
			this.entries.put(key, written);
			return written;
		}

		@ReplicatedCommand("values.send")
		public void send(Values values) {
			Written written = new Written(values, JDK, this.context.opNumber());
			this.context.schedule(this.context.time(), new Timer(written));
			this.context.publish(new Event(written));
		}

		@ReplicatedCommand
		void fire(Timer timer) {
			if (timer.written().jdk() == JDK) {
				// Wait until the primary has another JDK
				this.context.schedule(this.context.time().plusSeconds(1), timer);
				return;
			}
			timer.written().values().check();
			receive(new Received("timer of " + timer.written().jdk()));
		}

		@ReplicatedCommand
		void receive(Received command) {
			this.received.put(command.what(), true);
		}

		@ReplicatedQuery("values.received")
		public List<String> received() {
			return this.received.keys().toList();
		}

		Written get(String key) {
			return Objects.requireNonNull(this.entries.get(key));
		}

	}

	@RestController
	static class ValuesController {

		private final Store store;

		private final VrOperations vr;

		ValuesController(Store store, VrOperations vr) {
			this.store = store;
			this.vr = vr;
		}

		@PostMapping("/entries/{key}")
		long put(@PathVariable String key) {
			return checked(this.store.put(key, new Values()));
		}

		@GetMapping("/entries/{key}")
		long get(@PathVariable String key) {
			return checked(this.vr.read(() -> this.store.get(key)));
		}

		@PostMapping("/messages")
		int send() {
			this.store.send(new Values());
			return JDK;
		}

		@GetMapping("/messages")
		String received() {
			return this.store.received().toString();
		}

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "values.event")
		void on(Event event) {
			Assert.state(event.written().jdk() != JDK, "The event is retried until the primary has another JDK");
			event.written().values().check();
			this.vr.execute(new Received("event of " + event.written().jdk()));
		}

		private static long checked(Written written) {
			written.values().check();
			return written.opNumber();
		}

	}

}
