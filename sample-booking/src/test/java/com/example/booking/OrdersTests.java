package com.example.booking;

import java.time.Duration;
import java.util.Set;
import java.util.UUID;

import dev.viewstamped.UniqueIndexViolationException;
import dev.viewstamped.test.VrTest;
import dev.viewstamped.test.VrTestClock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.security.test.context.support.WithMockUser;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.then;

/**
 * Tests for {@link Orders} and {@link Confirmations}.
 */
@VrTest
@WithMockUser("ann")
class OrdersTests {

	@Autowired
	private Orders orders;

	@Autowired
	private VrTestClock clock;

	@MockitoBean
	private Mailer mailer;

	private UUID show;

	@BeforeEach
	void announce(@Autowired Shows shows, @Autowired Customers customers) {
		customers.register(new Customer("ann", "ann@example.com", "{noop}secret"));
		this.show = shows.announce(new Show("Hamlet", 2));
	}

	@Test
	void showIsSoldOutUntilAHoldExpires() {
		this.orders.hold("first", this.show, Set.of(1));
		this.clock.advance(Orders.HOLD_TIME.minusMinutes(1));
		assertThatExceptionOfType(SoldOutException.class)
			.isThrownBy(() -> this.orders.hold("second", this.show, Set.of(1, 2)))
			.satisfies((ex) -> assertThat(ex.getSeatsLeft()).isOne());
		this.clock.advance(Duration.ofMinutes(1));
		assertThat(this.orders.hold("second", this.show, Set.of(1, 2)).seats()).containsOnly(1, 2);
	}

	@Test
	void seatIsHeldOnce() {
		this.orders.hold("first", this.show, Set.of(1));
		assertThatExceptionOfType(UniqueIndexViolationException.class)
			.isThrownBy(() -> this.orders.hold("second", this.show, Set.of(1)))
			.satisfies((ex) -> assertThat(ex.getIndex()).isEqualTo("seat"));
	}

	@Test
	void confirmedOrderStaysAndIsMailedOnce() {
		UUID id = this.orders.hold("first", this.show, Set.of(1)).id();
		Order order = this.orders.confirm(id);
		assertThat(this.orders.confirm(id)).isEqualTo(order);
		this.clock.advance(Duration.ofDays(365));
		assertThat(this.orders.newest(null, 10).content()).containsExactly(order);
		then(this.mailer).should().send(any(), eq("ann@example.com"), eq("Your tickets for Hamlet: order " + id));
	}

	@Test
	void keyIsForgottenAfterADay() {
		Order first = this.orders.hold("first", this.show, Set.of(1));
		this.clock.advance(Duration.ofHours(23));
		assertThat(this.orders.hold("first", this.show, Set.of(1))).isEqualTo(first);
		this.clock.advance(Duration.ofHours(1));
		assertThat(this.orders.hold("first", this.show, Set.of(2)).seats()).containsOnly(2);
	}

}
