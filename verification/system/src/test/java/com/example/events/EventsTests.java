package com.example.events;

import java.time.Duration;

import dev.viewstamped.EventsMissed;
import dev.viewstamped.VrOperations;
import dev.viewstamped.test.EmbeddedVr;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the examples in {@code docs/guide/events.md}.
 */
@SpringBootTest(properties = "logging.level.com.example.events=info")
@EmbeddedVr
@ExtendWith(OutputCaptureExtension.class)
class EventsTests {

	@Test
	void reservationExpires(@Autowired Reservations reservations) {
		assertThat(reservations.reserve("12A", "ann", Duration.ofHours(1))).isTrue();
		assertThat(reservations.reserve("12B", "ann", Duration.ofMillis(50))).isTrue();
		Awaitility.await().until(() -> reservations.find("12B").isEmpty());
		assertThat(reservations.find("12A")).contains("ann");
	}

	@Test
	void listenersReceiveAnOrder(@Autowired VrOperations vr, @Autowired OrderCache cache, CapturedOutput output) {
		vr.execute(new PlaceOrder("42", "ann@example.com"));
		Awaitility.await().until(() -> "ann@example.com".equals(cache.customers.get("42")));
		Awaitility.await().until(() -> output.getAll().contains("to ann@example.com: we have your order 42"));
		Awaitility.await().until(() -> OrderCounts.results.size() >= 2);
		assertThat(OrderCounts.results).as("the order is counted once, although two listeners sent it")
			.containsOnly(1L);
		cache.customers.put("41", "nobody");
		cache.missed(new EventsMissed(0));
		assertThat(cache.customers).containsOnlyKeys("42");
	}

}
