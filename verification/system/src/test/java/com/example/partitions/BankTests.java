package com.example.partitions;

import java.time.Duration;
import java.util.Set;
import java.util.stream.IntStream;

import com.example.partitions.Bank.Booking;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Runs the bank of {@code docs/operations/groups.md}.
 */
class BankTests extends AbstractPartitionsTests {

	@Autowired
	private Bank bank;

	@Test
	void transferIsBookedOnBothAccounts() {
		this.bank.deposit("ann", 100);
		this.bank.transfer("ann", "bob", 30);
		assertThat(this.bank.statement("ann")).extracting(Booking::cents).containsExactly(-30L, 100L);
		assertThat(this.bank.statement("bob")).extracting(Booking::cents).containsExactly(30L);
		assertThat(this.bank.total(Set.of("ann", "bob"))).isEqualTo(100);
	}

	@Test
	void reservationRefusesAWholeTransferUntilItExpires() {
		this.bank.deposit("ann", 100);
		this.bank.reserve("ann", 80);
		this.clock.advance(Duration.ofMinutes(14));
		assertThatExceptionOfType(InsufficientFundsException.class)
			.isThrownBy(() -> this.bank.transfer("ann", "bob", 30));
		assertThat(this.bank.statement("bob")).isEmpty();
		this.clock.advance(Duration.ofMinutes(1));
		this.bank.transfer("ann", "bob", 30);
		assertThat(this.bank.total(Set.of("bob"))).isEqualTo(30);
	}

	@Test
	void reportCoversAllAccounts(@Autowired BankReport report) {
		IntStream.range(0, 10).forEach((cents) -> this.bank.deposit("account-" + cents, cents));
		assertThat(report.countAccounts(3)).isEqualTo(7);
	}

}
