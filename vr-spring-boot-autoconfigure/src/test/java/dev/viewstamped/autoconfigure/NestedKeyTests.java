package dev.viewstamped.autoconfigure;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.IdempotencyKeyReusedException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests the idempotency key of a handler that another handler calls.
 */
class NestedKeyTests {

	private final WebApplicationContextRunner runner = new WebApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, VrAutoConfiguration.class))
		.withUserConfiguration(Payments.class, Refunds.class, Checkout.class);

	@Test
	void innerKeyIsHonoredUnlessItIsPassedOnAgainOrATimerRunsIt() {
		this.runner.run((context) -> {
			Checkout checkout = context.getBean(Checkout.class);
			Payments payments = context.getBean(Payments.class);
			assertThat(List.of(checkout.buy("a", false), checkout.buy("a", false), payments.pay("a", 5)))
				.containsOnly(5L);
			assertThatExceptionOfType(IdempotencyKeyReusedException.class).isThrownBy(() -> payments.pay("a", 6));

			assertThatExceptionOfType(RuntimeException.class).isThrownBy(() -> checkout.buy("b", true));
			assertThat(checkout.buy("b", false)).as("after a failure").isEqualTo(10);

			assertThat(List.of(checkout.buyTwice("c"), checkout.buyTwice("c"))).containsOnly(20L);
			assertThat(List.of(checkout.refund("d"), checkout.refund("d"))).as("a record").containsOnly(1L);

			checkout.print("e");
			Receipt.OUTDATED.set(true);
			assertThatExceptionOfType(IdempotencyKeyReusedException.class).isThrownBy(() -> checkout.print("e"))
				.withMessageContaining("has already succeeded");

			checkout.buyLater("a");
			Awaitility.await().until(() -> payments.total() == 25);
		});
	}

	@Test
	void innerKeyThatEqualsTheOuterOneIsRemembered() {
		this.runner.run((context) -> {
			Checkout checkout = context.getBean(Checkout.class);
			Payments payments = context.getBean(Payments.class);
			checkout.batch("17", List.of("16", "17", "18"));
			assertThat(payments.pay("17", 5)).as("a retry of an item").isEqualTo(10);
			assertThat(payments.total()).isEqualTo(15);

			payments.pay("20", 5);
			checkout.batch("20", List.of("20", "20", "21"));
			assertThat(payments.total()).as("an item that was paid before").isEqualTo(25);

			checkout.batch("30", List.of("30", "31", "30", "31"));
			assertThat(payments.total()).as("only the own key is passed on again").isEqualTo(40);
			assertThat(payments.pay("30", 5)).isEqualTo(30);
		});
	}

	@Test
	void keyThatNoProxyCanSeeFailsTheStartOnlyIfACommandMayPassIt() {
		WebApplicationContextRunner withTips = this.runner.withUserConfiguration(Tips.class, TipJar.class);
		withTips.run((context) -> assertThat(context).hasNotFailed());
		withTips.withUserConfiguration(Waiter.class)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll("Waiter", "idempotency key", "Remove 'final'"));
	}

	record Tip(@IdempotencyKey String key) implements Command<Void> {
	}

	static final class Tips {

		@ReplicatedCommand
		void tip(Tip command) {
		}

	}

	record TipJar(Tips tips) {
	}

	static class Waiter {

		private final TipJar jar;

		Waiter(TipJar jar) {
			this.jar = jar;
		}

		@ReplicatedCommand("serve")
		void serve(String key) {
			this.jar.tips().tip(new Tip(key));
		}

	}

	static class Payments {

		private final ReplicatedValue<Long> total;

		Payments(ReplicatedState state) {
			this.total = state.value("total", Long.class, 0L);
		}

		@ReplicatedCommand("pay")
		long pay(@IdempotencyKey String key, long cents) {
			this.total.set(this.total.get() + cents);
			return this.total.get();
		}

		@ReplicatedCommand("receipt")
		Receipt receipt(@IdempotencyKey String key) {
			return new Receipt(true);
		}

		@ReplicatedQuery("total")
		long total() {
			return this.total.get();
		}

	}

	/** Stands for a result that a later release cannot read. */
	record Receipt(boolean printed) {

		static final AtomicBoolean OUTDATED = new AtomicBoolean();

		Receipt {
			Assert.state(!OUTDATED.get(), "Outdated");
		}

	}

	record Refund(@IdempotencyKey String key) implements Command<Long> {
	}

	static class Refunds {

		private final ReplicatedValue<Long> count;

		Refunds(ReplicatedState state) {
			this.count = state.value("refunds", Long.class, 0L);
		}

		@ReplicatedCommand
		long refund(Refund command, CommandContext context) {
			this.count.set(this.count.get() + 1);
			return this.count.get();
		}

	}

	record Buy(String key) implements Command<Void> {
	}

	static class Checkout {

		private final Payments payments;

		private final Refunds refunds;

		private final CommandContext context;

		Checkout(Payments payments, Refunds refunds, CommandContext context) {
			this.payments = payments;
			this.refunds = refunds;
			this.context = context;
		}

		@ReplicatedCommand("buy")
		long buy(String key, boolean fails) {
			UUID id = this.context.id();
			long total = this.payments.pay(key, 5);
			assertThat(this.context.id()).isEqualTo(id);
			Assert.state(!fails, "Sold out");
			return total;
		}

		@ReplicatedCommand("buy-twice")
		long buyTwice(@IdempotencyKey String key) {
			this.payments.pay(key, 5);
			return this.payments.pay(key, 5);
		}

		@ReplicatedCommand("batch")
		void batch(@IdempotencyKey String key, List<String> items) {
			items.forEach((item) -> this.payments.pay(item, 5));
		}

		@ReplicatedCommand("refund")
		long refund(String key) {
			return this.refunds.refund(new Refund(key), this.context);
		}

		@ReplicatedCommand("print")
		void print(String key) {
			this.payments.receipt(key);
		}

		@ReplicatedCommand("buy-later")
		void buyLater(String key) {
			this.context.schedule(this.context.time(), new Buy(key));
		}

		@ReplicatedCommand
		void buy(Buy command) {
			this.payments.pay(command.key(), 5);
		}

	}

}
