package dev.viewstamped;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.test.EmbeddedVrCluster;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.BeanUtils;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a plain command runs no code of a feature or of the shards. A plain command
 * is a direct call of a handler on a backup, with one group and without an idempotency
 * key.
 * <p>
 * A method is on its path if many calls enter it at least once each. The background
 * threads of features run far too rarely to reach that count.
 */
@Tag("thorough")
class PlainCommandTests {

	private static final int CALLS = 500;

	private static final Log logger = LogFactory.getLog(PlainCommandTests.class);

	@Test
	void plainCommandRunsNoFeatureAndNoShard() throws ClassNotFoundException {
		ClassLoader counting = new MethodCounts.CountingClassLoader();
		ClassLoader original = Thread.currentThread().getContextClassLoader();
		Thread.currentThread().setContextClassLoader(counting);
		try {
			((Runnable) BeanUtils.instantiateClass(ClassUtils.forName(Measurement.class.getName(), counting))).run();
		}
		finally {
			Thread.currentThread().setContextClassLoader(original);
		}
	}

	/**
	 * Runs among the instrumented classes.
	 */
	static class Measurement implements Runnable {

		@Override
		public void run() {
			try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Application.class, Stock.class).build()) {
				cluster.start();
				Stock stock = cluster.replica(cluster.backup()).getBean(Stock.class);
				Runnable calls = () -> IntStream.range(0, CALLS).forEach((call) -> stock.add("tea", 1));
				calls.run();
				Set<String> path = MethodCounts.during(calls)
					.entrySet()
					.stream()
					.filter((method) -> method.getValue() >= CALLS)
					.map(Map.Entry::getKey)
					.collect(Collectors.toSet());
				assertThat(filesOf(path.stream())).contains("internal/handler/execution/CommandExecution")
					.noneMatch((file) -> file.startsWith("internal/feature/") || file.startsWith("internal/shard/"));
				report(path);
			}
		}

		private void report(Set<String> path) {
			// The other backup may still be applying the last calls
			pause(Duration.ofMillis(200));
			Set<String> idle = MethodCounts.during(() -> pause(Duration.ofSeconds(1))).keySet();
			Set<String> files = filesOf(path.stream().filter((method) -> !idle.contains(method)));
			logger.info("Beyond what an idle group runs, a plain command runs through %s files: %s"
				.formatted(files.size(), files));
		}

		private static void pause(Duration duration) {
			LockSupport.parkNanos(duration.toNanos());
		}

		private static Set<String> filesOf(Stream<String> methods) {
			return methods.map((method) -> method.substring("dev/viewstamped/".length()).split("[$.]")[0])
				.filter((file) -> !file.equals("PlainCommandTests") && !file.startsWith("test/"))
				.collect(Collectors.toCollection(TreeSet::new));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

	static class Stock {

		private final ReplicatedMap<String, Integer> items;

		Stock(ReplicatedState state) {
			this.items = state.map("items", String.class, Integer.class);
		}

		@ReplicatedCommand("stock.add")
		int add(String item, int amount) {
			Integer before = this.items.get(item);
			int after = ((before != null) ? before : 0) + amount;
			this.items.put(item, after);
			return after;
		}

	}

}
