package dev.viewstamped.benchmark.ours;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import org.springframework.core.NestedExceptionUtils;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

import dev.viewstamped.Command;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.VrOperations;

/**
 * Calls a slow handler at a fixed rate, without waiting for the outcomes.
 */
@RestController
class SlowController {

	private final VrOperations operations;

	SlowController(VrOperations operations) {
		this.operations = operations;
	}

	/**
	 * Offer a load.
	 * @param measuredSeconds the final part of the load in which successes count
	 * @return those successes, all unknown outcomes, and by how much the executions
	 * differ from what the outcomes allow
	 */
	@PostMapping("/slow")
	String offer(@RequestParam int millis, @RequestParam int calls, @RequestParam int seconds,
			@RequestParam int measuredSeconds) throws InterruptedException {
		long before = this.operations.execute(new Work(0));
		AtomicLong measured = new AtomicLong();
		AtomicLong succeeded = new AtomicLong();
		AtomicLong unknown = new AtomicLong();
		long nanos = TimeUnit.SECONDS.toNanos(seconds);
		long end = System.nanoTime() + nanos;
		List<CompletableFuture<?>> outcomes = new ArrayList<>();
		for (int left = calls; left > 0; left--) {
			TimeUnit.NANOSECONDS.sleep(end - nanos * left / calls - System.nanoTime());
			outcomes.add(this.operations.submit(new Work(millis)).handle((result, failure) -> {
				if (failure == null) {
					long early = end - System.nanoTime();
					succeeded.incrementAndGet();
					measured.addAndGet((early >= 0 && early < TimeUnit.SECONDS.toNanos(measuredSeconds)) ? 1 : 0);
				}
				else if (!(NestedExceptionUtils.getMostSpecificCause(failure) instanceof CommandRejectedException)) {
					unknown.incrementAndGet();
				}
				return null;
			}));
		}
		outcomes.forEach(CompletableFuture::join);
		long surplus = this.operations.execute(new Work(0)) - before - 1 - succeeded.get();
		return measured + " " + unknown + " " + Math.max(Math.max(0, -surplus), surplus - unknown.get());
	}

	/**
	 * Takes some time, and returns how often it has been executed.
	 *
	 * @param millis the time
	 */
	record Work(int millis) implements Command<Long> {
	}

	/**
	 * The handler.
	 */
	@Component
	static class Worker {

		private final ReplicatedValue<Long> executions;

		Worker(ReplicatedState state) {
			this.executions = state.value("executions", Long.class, 0L);
		}

		@ReplicatedCommand
		long work(Work command) throws InterruptedException {
			Thread.sleep(command.millis());
			this.executions.set(this.executions.get() + 1);
			return this.executions.get();
		}

	}

}
