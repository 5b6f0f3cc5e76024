package dev.viewstamped.faults;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.util.Assert;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * An application whose commands rewrite entries all over one map. Each value follows from
 * its key and the number of commands so far, so a read can verify its whole snapshot.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({ RewrittenApplication.Entries.class, RewrittenApplication.Pages.class })
class RewrittenApplication {

	/** The number of commands that together rewrite every entry. */
	static final int STRIPES = 1000;

	/** The distance between the keys of successive commands, which exceeds a page. */
	private static final int STRIDE = 11;

	private static final int INVERSE_STRIDE = 91;

	/** Stands for what a larger application holds for itself. */
	@Bean
	List<byte[]> ballast() {
		return Stream.generate(() -> new byte[1024]).limit(Integer.getInteger("ballast.megabytes", 0) * 1024L).toList();
	}

	static class Entries {

		private final ReplicatedMap<Integer, String> values;

		private final ReplicatedMap<String, Integer> counters;

		Entries(ReplicatedState state) {
			this.values = state.map("values", Integer.class, String.class);
			this.counters = state.map("counters", String.class, Integer.class);
		}

		@ReplicatedCommand("entries.add")
		void add() {
			int size = (int) this.values.size();
			for (int key = size; key < size + STRIPES; key++) {
				this.values.put(key, value(0));
			}
		}

		@ReplicatedCommand("entries.rewrite")
		int rewrite() {
			int step = steps();
			String value = value(step / STRIPES + 1);
			for (int key = step * STRIDE % STRIPES; key < this.values.size(); key += STRIPES) {
				this.values.put(key, value);
			}
			this.counters.put("steps", step + 1);
			return step + 1;
		}

		/** Check every entry, and return the number of commands that they reflect. */
		int verify(Runnable afterFirst) {
			int steps = steps();
			int count = 0;
			for (Iterator<Map.Entry<Integer, String>> all = this.values.entries().iterator(); all.hasNext();) {
				Map.Entry<Integer, String> entry = all.next();
				int round = steps / STRIPES + ((count * INVERSE_STRIDE % STRIPES < steps % STRIPES) ? 1 : 0);
				Assert.state(entry.getKey() == count && entry.getValue().equals(value(round)), "An entry is wrong");
				if (count++ == 0) {
					afterFirst.run();
				}
			}
			Assert.state(count > 0 && count == this.values.size(), "Entries are missing");
			return steps;
		}

		int steps() {
			return Objects.requireNonNullElse(this.counters.get("steps"), 0);
		}

		/** Return a value of the size of a typical order. */
		private static String value(int round) {
			return Character.toString('a' + round % 26).repeat(420);
		}

	}

	@RestController
	static class Pages {

		private final Entries entries;

		private final VrOperations vr;

		private final CompletableFuture<Boolean> released = new CompletableFuture<>();

		private final AtomicInteger slowReads = new AtomicInteger();

		Pages(Entries entries, VrOperations vr) {
			this.entries = entries;
			this.vr = vr;
		}

		@GetMapping("/add")
		void add() {
			this.entries.add();
		}

		@GetMapping("/rewrite")
		int rewrite() {
			return this.entries.rewrite();
		}

		/** Verify a snapshot. A slow read sleeps in its loop until it is released. */
		@GetMapping("/verify")
		int verify(@RequestParam boolean slow) {
			return this.vr.read(() -> this.entries.verify(() -> {
				if (slow) {
					this.slowReads.incrementAndGet();
					this.released.join();
				}
			}));
		}

		/** Keep a request thread busy, without taking the CPU from the replicas. */
		@GetMapping("/busy")
		int busy() {
			int steps = this.vr.read(this.entries::steps);
			LockSupport.parkNanos(Duration.ofSeconds(4).toNanos());
			return steps;
		}

		@GetMapping("/slow-reads")
		int begunSlowReads() {
			return this.slowReads.get();
		}

		@GetMapping("/release")
		void release() {
			this.released.complete(true);
		}

		@ExceptionHandler
		ResponseEntity<String> failed(VrException ex) {
			boolean full = ex instanceof CommandRejectedException rejected
					&& rejected.getReason() == CommandRejectedException.Reason.STATE_FULL;
			return ResponseEntity.status(full ? HttpStatus.INSUFFICIENT_STORAGE : HttpStatus.SERVICE_UNAVAILABLE)
				.body(ex.toString());
		}

	}

}
