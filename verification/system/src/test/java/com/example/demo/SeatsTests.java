package com.example.demo;

import dev.viewstamped.test.VrTest;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the example in the README.
 */
@VrTest(Seats.class)
class SeatsTests {

	@Test
	void seatIsHeldOnce(@Autowired Seats seats) {
		assertThat(seats.hold("A1", "ann")).isTrue();
		assertThat(seats.hold("A1", "bob")).isFalse();
	}

}
