package com.example.demo;

import java.time.Duration;

import dev.viewstamped.embedded.VrTest;
import dev.viewstamped.embedded.VrTestClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Runs the example in the README.
 */
@VrTest(Seats.class)
@ExtendWith(OutputCaptureExtension.class)
class SeatsTests {

	@Autowired
	private Seats seats;

	@Autowired
	private VrTestClock clock;

	@Test
	void seatIsHeldForFifteenMinutesAndEachHoldSendsOneMail(CapturedOutput output) {
		this.seats.hold("A1", "ann");
		this.clock.advance(Duration.ofMinutes(10));
		assertThatExceptionOfType(ResponseStatusException.class).isThrownBy(() -> this.seats.hold("A1", "bob"))
			.satisfies((ex) -> assertThat(ex.getStatusCode()).isEqualTo(HttpStatus.CONFLICT));

		this.clock.advance(Duration.ofMinutes(5));
		this.seats.hold("A1", "cy");
		this.clock.advance(Duration.ZERO);
		assertThat(output).containsOnlyOnce("Mail to ann: we are holding seat A1")
			.containsOnlyOnce("Mail to cy: we are holding seat A1")
			.doesNotContain("Mail to bob");
	}

}
