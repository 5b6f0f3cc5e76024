package dev.viewstamped.faults;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * The application of the {@link ChaosVerification}. Each write appends its ID to a
 * replicated list, and some also schedule a timer. Threads of each process contend for
 * locks.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({ ChaosApplication.Ledger.class, ChaosApplication.LedgerController.class })
class ChaosApplication {

	static final int MAX_TIMER_MILLIS = 5000;

	private static final int LOCKS = 3;

	static final int CONTENDERS = 2;

	/** So long that most faults hit a process while it holds a lock. */
	private static final Duration LONGEST_HOLD = Duration.ofMillis(100);

	private static final int PAGE_SIZE = 20_000;

	/**
	 * Return whether the write with an ID schedules a timer.
	 */
	static boolean hasTimer(long id) {
		return id % 10 == 0;
	}

	@Bean
	ApplicationRunner contenders(ReplicatedLocks locks, @Value("${resource}") int resource,
			@Value("${name}") int process) {
		return (args) -> {
			for (int i = 0; i < CONTENDERS; i++) {
				Thread thread = new Thread(new Contender(locks, LOCKS, LONGEST_HOLD, resource, process, i),
						"contender-" + i);
				thread.setDaemon(true);
				thread.start();
			}
		};
	}

	record Fire(long id, Instant due) implements Command<Void> {
	}

	/**
	 * One execution of a timer.
	 *
	 * @param id the ID of the write that scheduled it
	 * @param lateMillis how long after its due time it ran
	 */
	record Firing(long id, long lateMillis) {
	}

	static class Ledger {

		private final ReplicatedMap<Long, Long> writes;

		private final ReplicatedMap<Long, Firing> firings;

		private final CommandContext context;

		Ledger(ReplicatedState state, CommandContext context) {
			this.writes = state.map("writes", Long.class, Long.class);
			this.firings = state.map("firings", Long.class, Firing.class);
			this.context = context;
		}

		@ReplicatedCommand("ledger.append")
		public long append(long id, int workMillis) throws InterruptedException {
			if (workMillis > 0) {
				Thread.sleep(workMillis);
			}
			long position = this.writes.size();
			this.writes.put(position, id);
			if (hasTimer(id)) {
				Instant due = this.context.time().plusMillis(id % MAX_TIMER_MILLIS);
				this.context.schedule(due, new Fire(id, due));
			}
			return position;
		}

		@ReplicatedCommand("ledger.fire")
		void fire(Fire timer) {
			long lateNanos = Duration.between(timer.due(), this.context.time()).toNanos();
			this.firings.put(this.firings.size(), new Firing(timer.id(), Math.floorDiv(lateNanos, 1_000_000)));
		}

		long length() {
			return this.writes.size();
		}

		List<Long> writes(long from) {
			return this.writes.range(from, from + PAGE_SIZE).values().toList();
		}

		List<Firing> firings(long from) {
			return this.firings.range(from, from + PAGE_SIZE).values().toList();
		}

	}

	/**
	 * Each read is linearizable, and sees the state of the replica that was asked.
	 */
	@RestController
	static class LedgerController {

		private final Ledger ledger;

		private final VrOperations vr;

		LedgerController(Ledger ledger, VrOperations vr) {
			this.ledger = ledger;
			this.vr = vr;
		}

		@PostMapping("/writes")
		long append(@RequestParam long id, @RequestParam int workMillis) throws InterruptedException {
			return this.ledger.append(id, workMillis);
		}

		@GetMapping("/length")
		long length() {
			return this.vr.read(this.ledger::length);
		}

		@GetMapping("/writes")
		List<Long> writes(@RequestParam long from) {
			return this.vr.read(() -> this.ledger.writes(from));
		}

		@GetMapping("/firings")
		List<Firing> firings(@RequestParam long from) {
			return this.vr.read(() -> this.ledger.firings(from));
		}

	}

}
