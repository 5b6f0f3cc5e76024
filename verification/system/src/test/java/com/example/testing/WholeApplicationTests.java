package com.example.testing;

import java.time.Duration;

import dev.viewstamped.test.EmbeddedVr;
import dev.viewstamped.test.VrTestClock;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest
@EmbeddedVr
class WholeApplicationTests {

	@Test
	void holdEnds(@Autowired SeatHolds holds, @Autowired VrTestClock clock) {
		holds.hold("B2", "bob");
		clock.advance(Duration.ofDays(1));
		assertThat(holds.holder("B2")).isEmpty();
	}

}
