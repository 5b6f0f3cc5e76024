package dev.viewstamped.internal.protocol.replica.clock;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Rates}. The first rate is that of the replica itself.
 */
class RatesTests {

	@Test
	void fastPeerIsWrong() {
		Rates rates = new Rates(new double[] { 1, 1.2, 1.01 }, 2);
		assertThat(rates.isWrong(1.2)).isTrue();
		assertThat(rates.isWrong(1)).isFalse();
		assertThat(rates.lead()).isEqualTo(1);
	}

	@Test
	void fastReplicaBlamesItself() {
		Rates rates = new Rates(new double[] { 1, 0.8, 0.8 }, 2);
		assertThat(rates.isWrong(1)).isTrue();
		assertThat(rates.isWrong(0.8)).isFalse();
		assertThat(rates.relativeToMedian(1)).isEqualTo(1.25);
		assertThat(rates.lead()).isEqualTo(1.25);
	}

	@Test
	void slowPeerIsWrong() {
		Rates rates = new Rates(new double[] { 1, 0.5, 1, 1, Double.NaN }, 3);
		assertThat(rates.isWrong(0.5)).isTrue();
		assertThat(rates.isWrong(Double.NaN)).isFalse();
		assertThat(rates.lead()).isEqualTo(2);
	}

	@Test
	void nobodyIsWrongWithoutAMajority() {
		Rates rates = new Rates(new double[] { 1, 1.2, Double.NaN }, 2);
		assertThat(rates.isWrong(1)).isFalse();
		assertThat(rates.isWrong(1.2)).isFalse();
		assertThat(rates.relativeToMedian(1.2)).isEqualTo(1.2);
	}

}
