package com.example.testing;

import java.time.Duration;

import dev.viewstamped.test.VrTest;
import dev.viewstamped.test.VrTestClock;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.verify;

@VrTest(SeatHolds.class)
class SeatHoldsTests {

	@Autowired
	private SeatHolds holds;

	@Autowired
	private VrTestClock clock;

	@MockitoBean
	private Mailer mailer;

	@Test
	void holdEndsAfterOneDay() {
		this.holds.hold("A1", "ann");

		this.clock.advance(Duration.ofHours(23));
		assertThat(this.holds.holder("A1")).contains("ann");

		this.clock.advance(Duration.ofHours(1));
		assertThat(this.holds.holder("A1")).isEmpty();
		verify(this.mailer).send("ann", "Seat A1 is no longer held");
	}

}
