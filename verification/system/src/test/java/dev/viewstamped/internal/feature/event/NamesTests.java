package dev.viewstamped.internal.feature.event;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedName;
import dev.viewstamped.VrOperations;
import dev.viewstamped.test.EmbeddedVr;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that commands and events reach only the handlers and listeners for their own
 * types.
 */
@Tag("slow")
@SpringBootTest(classes = NamesTests.Application.class)
@EmbeddedVr
class NamesTests {

	@Test
	void commandDoesNotReachHandlerOfTypeWithSameSimpleName(@Autowired VrOperations vr) {
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(() -> vr.execute(new Holds.Cancel("1")))
			.withMessageContainingAll(Holds.Cancel.class.getName(), Orders.Cancel.class.getName());
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(() -> vr.execute(new Unhandled()))
			.withMessageContaining("@ReplicatedName");
	}

	@Test
	void eventWithTheNameOfAnotherClassIsRefused(@Autowired VrOperations vr) {
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> vr.execute(new Orders.Cancel("clash")))
			.withMessageContainingAll(Holds.Created.class.getName(), "@ReplicatedName");
	}

	@Test
	void listenersMatchByType(@Autowired VrOperations vr, @Autowired Listeners listeners) {
		vr.execute(new Orders.Cancel("1"));
		Awaitility.await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
			assertThat(listeners.everyInstance).containsExactly("audited " + new Customers.Created("ann"),
					"sealed " + new Orders.Created(5));
			assertThat(listeners.outbox).containsExactly(new Customers.Created("ann"));
		});
	}

	interface Audited {

	}

	sealed interface OrderEvent {

	}

	record Unhandled() implements Command<Void> {
	}

	interface Holds {

		record Cancel(String id) implements Command<Void> {
		}

		record Created(String id) {
		}

	}

	interface Customers {

		@ReplicatedName("customer.created")
		record Created(String name) implements Audited {
		}

	}

	static class Orders {

		@ReplicatedCommand
		void cancel(Cancel command, CommandContext context) {
			context.publish(command.id().equals("clash") ? new Holds.Created("1") : new Customers.Created("ann"));
			context.publish(new Created(5));
		}

		@ReplicatedName("orders.cancel")
		record Cancel(String id) implements Command<Void> {
		}

		record Created(long cents) implements OrderEvent {
		}

	}

	static class Listeners {

		final List<String> everyInstance = new CopyOnWriteArrayList<>();

		final List<Audited> outbox = new CopyOnWriteArrayList<>();

		@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
		void sealed(OrderEvent event) {
			this.everyInstance.add("sealed " + event);
		}

		@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
		void audited(Audited event) {
			this.everyInstance.add("audited " + event);
		}

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "Listeners.deliver")
		void deliver(Audited event) {
			this.outbox.add(event);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ Orders.class, Listeners.class })
	static class Application {

	}

}
