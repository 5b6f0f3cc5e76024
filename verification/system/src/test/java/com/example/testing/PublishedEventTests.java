package com.example.testing;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import com.example.testing.SeatHolds.Released;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.test.VrTest;
import dev.viewstamped.test.VrTestClock;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import static org.assertj.core.api.Assertions.assertThat;

@VrTest(SeatHolds.class)
@Import(PublishedEventTests.Recorder.class)
@MockitoBean(types = Mailer.class)
class PublishedEventTests {

	@Test
	void endOfAHoldIsPublished(@Autowired SeatHolds holds, @Autowired VrTestClock clock, @Autowired Recorder recorder) {
		holds.hold("A1", "ann");
		clock.advance(Duration.ofHours(24));
		assertThat(recorder.events).containsExactly(new Released("A1", "ann"));
	}

	static class Recorder {

		final List<Released> events = new CopyOnWriteArrayList<>();

		@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
		void add(Released event) {
			this.events.add(event);
		}

	}

}
