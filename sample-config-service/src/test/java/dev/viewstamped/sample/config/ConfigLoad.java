package dev.viewstamped.sample.config;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

import dev.viewstamped.CommandResult;
import dev.viewstamped.VrOperations;
import dev.viewstamped.sample.config.store.ApplyChanges;
import dev.viewstamped.sample.config.store.Change;
import dev.viewstamped.sample.config.store.ChangeResult;
import dev.viewstamped.sample.config.store.Content;
import dev.viewstamped.sample.config.store.EntryId;
import dev.viewstamped.sample.config.store.Precondition;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/**
 * A load generator that connects to a running group as a client, fills it with entries,
 * and then overwrites some of them. Run it from the project root after {@code mvn
 * package}:
 *
 * <pre>
 * java -Dloader.main=dev.viewstamped.sample.config.ConfigLoad -Dloader.path=sample-config-service/target/test-classes \
 *     -cp sample-config-service/target/sample-config-service.jar org.springframework.boot.loader.launch.PropertiesLauncher \
 *     --vr.members=localhost:9001,localhost:9002,localhost:9003 \
 *     --load.fill=1000000 --load.seconds=600
 * </pre>
 *
 * <p>
 * {@code load.fill} is the number of entries to create (default 0), and
 * {@code load.entries} is the number of entries to choose from when overwriting (default:
 * those created). With {@code load.spread}, these entries are spread over a larger key
 * space of {@code load.of} entries.
 * <p>
 * Overwriting stops after {@code load.seconds} (default 0) or after
 * {@code load.overwrites} writes (default 0, meaning as many as time allows).
 * {@code load.value-bytes} sets the value size (default 128), {@code load.callers} the
 * number of commands in flight (default 256), and {@code load.rate} the maximum number of
 * commands per second (default 0, meaning unlimited).
 */
final class ConfigLoad {

	private static final long REPORT_SECONDS = 10;

	private final VrOperations vr;

	private final Semaphore permits;

	private final int callers;

	private final int valueBytes;

	private final long intervalNanos;

	private final LongAdder done = new LongAdder();

	private final LongAdder failed = new LongAdder();

	private final AtomicLong longestNanos = new AtomicLong();

	private final AtomicLong longestTotalNanos = new AtomicLong();

	private ConfigLoad(VrOperations vr, Environment environment) {
		this.vr = vr;
		this.callers = environment.getProperty("load.callers", Integer.class, 256);
		this.permits = new Semaphore(this.callers);
		this.valueBytes = environment.getProperty("load.value-bytes", Integer.class, 128);
		long rate = environment.getProperty("load.rate", Long.class, 0L);
		this.intervalNanos = (rate > 0) ? TimeUnit.SECONDS.toNanos(1) / rate : 0;
	}

	/**
	 * Run the load generator.
	 * @param args the arguments described in the class documentation
	 * @throws InterruptedException if the thread is interrupted
	 */
	public static void main(String[] args) throws InterruptedException {
		String[] all = Arrays.copyOf(args, args.length + 1);
		all[args.length] = "--vr.mode=client";
		SpringApplication application = new SpringApplicationBuilder(Client.class).web(WebApplicationType.NONE).build();
		try (ConfigurableApplicationContext context = application.run(all)) {
			Environment environment = context.getEnvironment();
			ConfigLoad load = new ConfigLoad(context.getBean(VrOperations.class), environment);
			int fill = environment.getProperty("load.fill", Integer.class, 0);
			int entries = environment.getProperty("load.entries", Integer.class, fill);
			int of = environment.getProperty("load.of", Integer.class, entries);
			boolean spread = environment.getProperty("load.spread", Boolean.class, false);
			long seconds = environment.getProperty("load.seconds", Long.class, 0L);
			long overwrites = environment.getProperty("load.overwrites", Long.class, 0L);
			if (fill > 0) {
				load.fill(fill);
			}
			if (seconds > 0 || overwrites > 0) {
				load.overwrite(entries, spread ? of / Math.max(1, entries) : 1, seconds, overwrites);
			}
		}
	}

	private void fill(int entries) throws InterruptedException {
		Progress progress = new Progress("created");
		for (int i = 0; i < entries; i++) {
			put(i, progress);
		}
		finish(progress);
	}

	private void overwrite(int entries, int step, long seconds, long overwrites) throws InterruptedException {
		SplittableRandom random = new SplittableRandom(1);
		Progress progress = new Progress("overwritten");
		long endNanos = progress.startNanos + TimeUnit.SECONDS.toNanos((seconds > 0) ? seconds : Integer.MAX_VALUE);
		long left = (overwrites > 0) ? overwrites : Long.MAX_VALUE;
		while (left-- > 0 && System.nanoTime() < endNanos) {
			put(random.nextInt(entries) * step, progress);
		}
		finish(progress);
	}

	private void put(int index, Progress progress) throws InterruptedException {
		progress.pace();
		this.permits.acquire();
		String value = String.format(Locale.ROOT, "%0" + this.valueBytes + "d", this.done.sum());
		EntryId id = new EntryId("load", "p", String.format(Locale.ROOT, "k%08d", index));
		ApplyChanges command = new ApplyChanges("put", List.of(Change.put(id, Content.plain(value), Precondition.NONE)),
				null, null, null);
		long startNanos = System.nanoTime();
		this.vr.submit(command).whenComplete((result, ex) -> onComplete(startNanos, result, ex));
		progress.report();
	}

	private void onComplete(long startNanos, @Nullable CommandResult<ChangeResult> result, @Nullable Throwable ex) {
		long nanos = System.nanoTime() - startNanos;
		this.longestNanos.accumulateAndGet(nanos, Math::max);
		this.longestTotalNanos.accumulateAndGet(nanos, Math::max);
		if (ex == null && result != null && result.value().written() != null) {
			this.done.increment();
		}
		else {
			this.failed.increment();
		}
		this.permits.release();
	}

	private void finish(Progress progress) throws InterruptedException {
		this.permits.acquire(this.callers);
		this.permits.release(this.callers);
		progress.finish();
	}

	/**
	 * The client application. The tests in this package do not pick it up as their
	 * configuration.
	 */
	@EnableAutoConfiguration
	static class Client {

	}

	/**
	 * Prints the throughput.
	 */
	private final class Progress {

		private final String label;

		private final long startNanos = System.nanoTime();

		private final long failedBefore = ConfigLoad.this.failed.sum();

		private final long doneBefore = ConfigLoad.this.done.sum();

		private long lastNanos = this.startNanos;

		private long lastDone = this.doneBefore;

		private long nextNanos = this.startNanos;

		private Progress(String label) {
			this.label = label;
			ConfigLoad.this.longestTotalNanos.set(0);
		}

		private void pace() throws InterruptedException {
			if (ConfigLoad.this.intervalNanos > 0) {
				long waitNanos = this.nextNanos - System.nanoTime();
				if (waitNanos > 0) {
					TimeUnit.NANOSECONDS.sleep(waitNanos);
				}
				this.nextNanos = Math.max(this.nextNanos, System.nanoTime() - TimeUnit.SECONDS.toNanos(1))
						+ ConfigLoad.this.intervalNanos;
			}
		}

		private void report() {
			long now = System.nanoTime();
			if (now - this.lastNanos >= TimeUnit.SECONDS.toNanos(REPORT_SECONDS)) {
				long sum = ConfigLoad.this.done.sum();
				print(sum - this.lastDone, now - this.lastNanos, ConfigLoad.this.longestNanos.getAndSet(0));
				this.lastNanos = now;
				this.lastDone = sum;
			}
		}

		private void finish() {
			System.out.print("total: ");
			print(ConfigLoad.this.done.sum() - this.doneBefore, System.nanoTime() - this.startNanos,
					ConfigLoad.this.longestTotalNanos.get());
		}

		private void print(long count, long nanos, long longest) {
			System.out.printf(Locale.ROOT, "%.1f s: %d %s, %.0f per second, longest %.1f ms, %d failed%n",
					(System.nanoTime() - this.startNanos) / 1e9, count, this.label, count * 1e9 / nanos, longest / 1e6,
					ConfigLoad.this.failed.sum() - this.failedBefore);
		}

	}

}
