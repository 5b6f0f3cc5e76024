package dev.viewstamped.internal.feature.gateway;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.gateway.BucketStore.Request;
import dev.viewstamped.internal.feature.gateway.BucketStore.Take;
import dev.viewstamped.internal.feature.gateway.BucketStore.Taken;
import dev.viewstamped.internal.feature.gateway.Limit.Decision;
import dev.viewstamped.internal.spi.actuate.MeterContributor;
import dev.viewstamped.internal.spi.actuate.Meters;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;

/**
 * Takes tokens from the {@link BucketStore} without blocking. One command is in flight at
 * a time, with all requests that have waited for it, so a flood cannot crowd out other
 * calls. While the group fails, requests are admitted. While it is only overloaded, this
 * instance decides alone, so that a flood does not lift the limit.
 */
public final class BucketClient implements MeterContributor {

	private static final Log logger = NonBlockingLog.of(BucketClient.class);

	private static final int MAX_WAITING = 1024;

	private static final int MAX_REQUEST_BYTES = 256;

	private static final long WARNING_INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

	private final VrOperations vr;

	private final Duration timeout;

	private final int maxWaiting;

	private final LongSupplier nanoTime;

	private final RecentBuckets recent = new RecentBuckets();

	private final LongAdder unchecked = new LongAdder();

	private final LongAdder local = new LongAdder();

	private List<Call> waiting = new ArrayList<>();

	private boolean inFlight;

	private boolean failing;

	private long nextWarningNanos;

	private volatile double usage;

	public BucketClient(VrOperations vr, Duration timeout, int maxCommandBytes, LongSupplier nanoTime) {
		this.vr = vr;
		this.timeout = timeout;
		this.maxWaiting = Math.clamp(maxCommandBytes / MAX_REQUEST_BYTES, 1, MAX_WAITING);
		this.nanoTime = nanoTime;
		this.nextWarningNanos = nanoTime.getAsLong();
	}

	/** Return the decision, which may complete on one of the library's threads. */
	CompletableFuture<Decision> take(Request request) {
		Call call = new Call(request, new CompletableFuture<>());
		synchronized (this) {
			Decision denial = this.recent.findDenial(request, this.nanoTime.getAsLong());
			if (denial != null) {
				call.decision().complete(denial);
			}
			else if (this.failing) {
				admit(call);
				if (!this.inFlight) {
					// Find out whether the group is back
					this.waiting.add(call);
				}
			}
			else if (this.waiting.size() >= this.maxWaiting) {
				decideLocally(call);
			}
			else {
				this.waiting.add(call);
			}
		}
		sendWaiting();
		return call.decision();
	}

	private void sendWaiting() {
		List<Call> calls;
		synchronized (this) {
			if (this.inFlight || this.waiting.isEmpty()) {
				return;
			}
			this.inFlight = true;
			calls = this.waiting;
			this.waiting = new ArrayList<>();
		}
		long sentNanos = this.nanoTime.getAsLong();
		CompletableFuture.completedFuture(new Take(calls.stream().map(Call::request).toList()))
			.thenCompose((command) -> this.vr.submit(command, this.timeout))
			.thenAccept((result) -> onTaken(calls, result.value(), sentNanos))
			.exceptionally((ex) -> {
				onFailure(calls, (ex instanceof CompletionException && ex.getCause() != null) ? ex.getCause() : ex);
				return null;
			})
			.thenRun(this::sendWaiting);
	}

	private synchronized void onTaken(List<Call> calls, Taken taken, long sentNanos) {
		this.inFlight = false;
		this.failing = false;
		this.usage = (double) taken.buckets() / taken.bound();
		if (this.usage >= 1) {
			warn("All %s buckets of the rate limiter are in use, so new keys share buckets. For more, raise 'vr.limits.state-size'"
				.formatted(taken.bound()));
		}
		for (int i = 0; i < calls.size(); i++) {
			Decision decision = taken.decisions().get(i);
			this.recent.put(calls.get(i).request(), decision.remaining(), sentNanos + taken.refillNanos());
			calls.get(i).decision().complete(decision);
		}
	}

	private synchronized void onFailure(List<Call> calls, Throwable failure) {
		Reason reason = (failure instanceof CommandRejectedException rejected) ? rejected.getReason() : null;
		this.inFlight = false;
		this.failing = reason != Reason.BUSY;
		calls.addAll(this.waiting);
		this.waiting.clear();
		calls.stream()
			.filter((call) -> !call.decision().isDone())
			.forEach(this.failing ? this::admit : this::decideLocally);
		if (this.failing) {
			warn("The rate limiter admits all requests: " + failure + ((reason == Reason.UNKNOWN_COMMAND)
					? ". Replicas without Spring Cloud Gateway need 'vr.gateway.store-buckets=true'" : ""));
		}
	}

	private void admit(Call call) {
		this.unchecked.increment();
		call.decision().complete(Decision.UNCHECKED);
	}

	private void decideLocally(Call call) {
		this.local.increment();
		warn("The group is overloaded, so this instance applies the rate limits by itself");
		call.decision().complete(this.recent.take(call.request(), this.nanoTime.getAsLong()));
	}

	private void warn(String message) {
		long now = this.nanoTime.getAsLong();
		if (now - this.nextWarningNanos >= 0) {
			this.nextWarningNanos = now + WARNING_INTERVAL_NANOS;
			logger.warn(message);
		}
	}

	@Override
	public void bindTo(Meters meters) {
		meters.counter("vr.gateway.unchecked", "Requests that were admitted because the group did not decide",
				this.unchecked, LongAdder::sum);
		meters.counter("vr.gateway.local", "Requests that this instance decided because the group was overloaded",
				this.local, LongAdder::sum);
		meters.gauge("vr.gateway.usage", "Fraction of the buckets in use at the last request", () -> this.usage);
	}

	private record Call(Request request, CompletableFuture<Decision> decision) {
	}

}
