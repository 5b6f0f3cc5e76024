package dev.viewstamped.internal.handler;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link HandlerCost}.
 */
class HandlerCostTests {

	private static final long SMALL = 1000;

	private static final long QUICK = SMALL / 10;

	private static final long SLOW = 50 * SMALL;

	private final HandlerCost cost = new HandlerCost(SMALL);

	@BeforeEach
	void warmUpFromInitiallySlow() {
		assertThat(this.cost.isFast()).isFalse();
		took(QUICK, 50);
		assertThat(this.cost.isFast()).isTrue();
	}

	@Test
	void singleSlowCallIsIgnored() {
		took(SLOW, 1);
		assertThat(this.cost.isFast()).isTrue();
		took(QUICK, 32);
		took(SLOW, 1);
		assertThat(this.cost.isFast()).isTrue();
	}

	@Test
	void repeatedSlowCallsMarkHandlerSlowUntilManyAreQuick() {
		took(SLOW, 1);
		took(QUICK, 31);
		took(SLOW, 1);
		assertThat(this.cost.isFast()).isFalse();
		took(QUICK, 10);
		assertThat(this.cost.isFast()).isFalse();
		took(QUICK, 40);
		assertThat(this.cost.isFast()).isTrue();
	}

	private void took(long nanos, int times) {
		for (int i = 0; i < times; i++) {
			this.cost.record(nanos);
		}
	}

}
