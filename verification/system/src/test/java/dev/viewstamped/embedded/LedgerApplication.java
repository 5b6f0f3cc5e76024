package dev.viewstamped.embedded;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.LeaderLifecycle;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.PartitionedMap;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.VrOperations;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/**
 * An application with a partitioned map, whose queries reveal the group that runs them.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({ LedgerApplication.Ledger.class, LedgerApplication.Receipts.class, LedgerApplication.Auditor.class })
class LedgerApplication {

	/**
	 * Return the name of an account that the given group owns.
	 */
	static String accountIn(int group, String prefix, VrOperations vr) {
		return IntStream.range(0, 100)
			.mapToObj((number) -> prefix + number)
			.filter((account) -> vr.query(new FindGroup(account)) == group)
			.findFirst()
			.orElseThrow();
	}

	record Deposit(@PartitionKey String account, long amount) implements Command<Long> {
	}

	record DepositLater(@PartitionKey String account, long amount, Duration delay) implements Command<Void> {
	}

	record Transfer(@PartitionKey String from, @PartitionKey String to, long amount) implements Command<Void> {
	}

	record FindBalance(@PartitionKey String account) implements Query<Long> {
	}

	record FindGroup(@PartitionKey String account) implements Query<Integer> {
	}

	record Deposited(String account) {
	}

	record FindFee() implements Query<Long> {
	}

	static class Ledger {

		private final PartitionedMap<String, Long> balances;

		private final ReplicatedValue<Long> fee;

		private final int group;

		Ledger(ReplicatedState state, @Value("${vr.groups.number:0}") int group) {
			this.balances = state.partitionedMap("balances", String.class, Long.class);
			this.fee = state.value("fee", Long.class, 0L);
			this.group = group;
		}

		@ReplicatedQuery("ledger.fee")
		public long fee() {
			return this.fee.get();
		}

		@ReplicatedQuery
		Long fee(FindFee query) {
			return fee();
		}

		@ReplicatedCommand
		Long deposit(Deposit command, CommandContext context) {
			context.publish(new Deposited(command.account()));
			return add(command.account(), command.amount());
		}

		@ReplicatedCommand
		void depositLater(DepositLater command, CommandContext context) {
			context.schedule(context.time().plus(command.delay()), new Deposit(command.account(), command.amount()));
		}

		@ReplicatedCommand
		void transfer(Transfer command) {
			add(command.from(), -command.amount());
			add(command.to(), command.amount());
		}

		@ReplicatedQuery
		Long balance(FindBalance query) {
			return balanceOf(query.account());
		}

		@ReplicatedQuery
		Integer group(FindGroup query) {
			return this.group;
		}

		private long add(String account, long amount) {
			long balance = balanceOf(account) + amount;
			this.balances.put(account, balance);
			return balance;
		}

		private long balanceOf(String account) {
			return Objects.requireNonNullElse(this.balances.get(account), 0L);
		}

	}

	static class Auditor implements LeaderLifecycle {

		volatile boolean leading;

		@Override
		public void start(long fencingToken) {
			this.leading = true;
		}

		@Override
		public void stop() {
			this.leading = false;
		}

	}

	static class Receipts {

		final List<String> sent = new CopyOnWriteArrayList<>();

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "Receipts.send")
		void send(Deposited event) {
			this.sent.add(event.account());
		}

	}

}
