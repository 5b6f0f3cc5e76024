package dev.viewstamped.faults;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import dev.viewstamped.CallInterceptor;
import dev.viewstamped.CommandContext;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.VrOperations;
import dev.viewstamped.faults.harness.Program;
import dev.viewstamped.faults.harness.RetryingClient;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * An application that takes payments. Only the idempotency key prevents a repeated
 * request from paying twice.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({ PaymentApplication.Payments.class, PaymentApplication.PaymentController.class })
class PaymentApplication {

	static final Program PROGRAM = new Program(PaymentApplication.class, List.of("-Xmx512m", "-XX:+UseSerialGC"));

	/**
	 * Passes the number of the attempt to the handler. It cannot be an argument, because
	 * all attempts must have the same arguments.
	 */
	@Bean
	CallInterceptor attemptHeader() {
		return (headers) -> {
			if (RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes attributes
					&& attributes.getRequest().getHeader(RetryingClient.ATTEMPT) != null) {
				headers.put(RetryingClient.ATTEMPT, attributes.getRequest().getHeader(RetryingClient.ATTEMPT));
			}
		};
	}

	/**
	 * The result of a payment, which differs with each execution of the handler.
	 *
	 * @param number the position among all payments, starting with 1
	 * @param cents the amount
	 * @param time the time of the command
	 * @param attempt the attempt that executed the handler
	 */
	record Receipt(long number, long cents, Instant time, int attempt) {
	}

	/**
	 * What has happened for one key.
	 *
	 * @param executions the number of committed executions
	 * @param receipt the result of the last one
	 */
	record LedgerEntry(int executions, Receipt receipt) {
	}

	record Books(long payments, Map<String, LedgerEntry> ledger) {
	}

	static class Payments {

		private final ReplicatedValue<Long> count;

		private final ReplicatedMap<String, LedgerEntry> ledger;

		private final CommandContext context;

		Payments(ReplicatedState state, CommandContext context) {
			this.count = state.value("payments", Long.class, 0L);
			this.ledger = state.map("ledger", String.class, LedgerEntry.class);
			this.context = context;
		}

		@ReplicatedCommand("payments.pay")
		public Receipt pay(@IdempotencyKey String key, long cents) {
			this.count.set(this.count.get() + 1);
			Receipt receipt = new Receipt(this.count.get(), cents, this.context.time(),
					Integer.parseInt(this.context.headers().get(RetryingClient.ATTEMPT)));
			this.ledger.merge(key, new LedgerEntry(1, receipt),
					(before, added) -> new LedgerEntry(before.executions() + 1, receipt));
			return receipt;
		}

		public Books books() {
			return new Books(this.count.get(),
					this.ledger.entries().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
		}

	}

	@RestController
	static class PaymentController {

		/**
		 * The time between a command and its response, so that a kill under load hits
		 * requests that are committed but not answered.
		 */
		private static final Duration RESPONSE_DELAY = Duration.ofMillis(10);

		private final Payments payments;

		private final VrOperations vr;

		PaymentController(Payments payments, VrOperations vr) {
			this.payments = payments;
			this.vr = vr;
		}

		@PostMapping("/payments")
		Receipt pay(@RequestHeader("Idempotency-Key") String key, @RequestParam long cents)
				throws InterruptedException {
			Receipt receipt = this.payments.pay(key, cents);
			Thread.sleep(RESPONSE_DELAY.toMillis());
			return receipt;
		}

		@GetMapping("/books")
		Books books() {
			return this.vr.read(this.payments::books);
		}

	}

}
