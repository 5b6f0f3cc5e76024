package com.example.booking;

import java.time.Duration;
import java.util.UUID;

import dev.viewstamped.test.VrTest;
import dev.viewstamped.test.VrTestClock;
import jakarta.validation.ConstraintViolationException;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpStatus;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.test.context.support.WithAnonymousUser;
import org.springframework.security.test.context.support.WithMockUser;
import org.springframework.web.server.ResponseStatusException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link Shows}.
 */
@VrTest(Shows.class)
class ShowsTests {

	@Autowired
	private Shows shows;

	@Test
	@WithMockUser
	void showStaysOnSale(@Autowired VrTestClock clock) {
		UUID id = this.shows.announce(new Show("Hamlet", 100));
		clock.advance(Duration.ofDays(365));
		assertThat(this.shows.get(id)).isEqualTo(new Show("Hamlet", 100));
	}

	@Test
	@WithMockUser
	void showNeedsSeats() {
		assertThatExceptionOfType(ConstraintViolationException.class)
			.isThrownBy(() -> this.shows.announce(new Show("Hamlet", 0)))
			.withMessageContaining("capacity");
	}

	@Test
	@WithAnonymousUser
	void anonymousUserCannotAnnounceAShow() {
		assertThatExceptionOfType(AccessDeniedException.class)
			.isThrownBy(() -> this.shows.announce(new Show("Hamlet", 100)));
	}

	@Test
	void unknownShowIsNotFound() {
		assertThatExceptionOfType(ResponseStatusException.class).isThrownBy(() -> this.shows.get(UUID.randomUUID()))
			.satisfies((ex) -> assertThat(ex.getStatusCode()).isEqualTo(HttpStatus.NOT_FOUND));
	}

}
