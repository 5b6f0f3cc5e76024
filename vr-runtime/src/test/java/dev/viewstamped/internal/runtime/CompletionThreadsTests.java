package dev.viewstamped.internal.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import dev.viewstamped.internal.thread.GroupThreads;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class CompletionThreadsTests {

	private final CompletionThreads threads = new CompletionThreads(new GroupThreads(), () -> {
	}, () -> 0);

	@Test
	void callsOfConsecutiveContinuationsWakeTheLoopTogether() {
		AtomicLong nanos = new AtomicLong();
		List<String> order = new CopyOnWriteArrayList<>();
		CompletionThreads calling = new CompletionThreads(new GroupThreads(), () -> order.add("wake"), nanos::get);
		for (int i = 0; i < 3; i++) {
			calling.add(() -> {
				order.add(calling.wakesLoopLater() ? "deferred" : "immediate");
				nanos.addAndGet(CompletionThreads.BATCH_NANOS / 2);
			});
		}
		assertThat(calling.wakesLoopLater()).as("on another thread").isFalse();
		calling.close();
		Awaitility.await()
			.atMost(Duration.ofSeconds(20))
			.untilAsserted(
					() -> assertThat(order).containsExactly("deferred", "deferred", "wake", "immediate", "wake"));
	}

	@AfterEach
	void close() {
		this.threads.close();
	}

	@Test
	void completionsRunInOrderOnClientThreads() {
		List<Integer> completed = Collections.synchronizedList(new ArrayList<>());
		List<String> names = Collections.synchronizedList(new ArrayList<>());
		for (int i = 0; i < 1000; i++) {
			int number = i;
			this.threads.add(() -> {
				completed.add(number);
				names.add(Thread.currentThread().getName());
			});
			this.threads.flush();
		}
		Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> completed.size() == 1000);
		assertThat(completed).isEqualTo(IntStream.range(0, 1000).boxed().toList());
		assertThat(names).allMatch((name) -> name.startsWith("vr-client-"));
	}

	@Test
	void completionThatWaitsForALaterOneDoesNotBlockIt() {
		CompletableFuture<String> later = new CompletableFuture<>();
		CompletableFuture<String> waiting = new CompletableFuture<>();
		this.threads.add(() -> waiting.complete(later.join()));
		this.threads.add(() -> later.complete("done"));
		this.threads.flush();
		Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> {
			this.threads.tick();
			return waiting.isDone();
		});
		assertThat(waiting).isCompletedWithValue("done");
	}

	@Test
	void blockedCompletionsOccupyABoundedNumberOfThreads() {
		CompletableFuture<Void> gate = new CompletableFuture<>();
		AtomicInteger started = new AtomicInteger();
		Set<Thread> used = ConcurrentHashMap.newKeySet();
		for (int i = 0; i < 2 * CompletionThreads.MAX_THREADS; i++) {
			this.threads.add(() -> {
				used.add(Thread.currentThread());
				started.incrementAndGet();
				gate.join();
			});
		}
		for (int i = 0; i < 2 * CompletionThreads.MAX_THREADS; i++) {
			this.threads.tick();
		}
		Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> started.get() >= CompletionThreads.MAX_THREADS);
		gate.complete(null);
		Awaitility.await()
			.atMost(Duration.ofSeconds(20))
			.until(() -> started.get() == 2 * CompletionThreads.MAX_THREADS);
		assertThat(used).hasSize(CompletionThreads.MAX_THREADS);
	}

	@Test
	void closeRunsPendingCompletions() {
		CompletableFuture<String> future = new CompletableFuture<>();
		this.threads.add(() -> future.complete("done"));
		this.threads.close();
		Awaitility.await().atMost(Duration.ofSeconds(20)).until(future::isDone);
	}

}
