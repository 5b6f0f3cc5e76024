package dev.viewstamped.benchmark.cache;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

import dev.viewstamped.benchmark.LoadAgent;
import dev.viewstamped.benchmark.Parent;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;

/**
 * Compares the CPU time of a hit of a cached method with two parameters, with this
 * library's cache manager and with Spring Boot's for Caffeine. Both have the same
 * lifetime and size, and take turns in one JVM.
 */
@EnableAutoConfiguration
@EnableCaching
@Import(CacheCosts.Prices.class)
public class CacheCosts {

	private static final List<String> PRODUCTS = IntStream.range(0, 1000).mapToObj((i) -> "product-" + i).toList();

	private static final int CALLS_PER_TURN = 1_000_000;

	private static final int WARM_UP_ROUNDS = 4;

	private static final int ROUNDS = 11;

	public static void main(String[] args) {
		Parent.follow();
		Prices floor = start(false);
		Prices replicated = start(true);
		for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
			measure("floor", floor, round);
			measure("replicated", replicated, round);
		}
		System.out.println(LoadAgent.PREFIX + "done");
	}

	private static Prices start(boolean replicated) {
		ApplicationContext context = new SpringApplicationBuilder(CacheCosts.class)
			.properties("server.port=0", "vr.enabled=" + replicated, "vr.cache.enabled=" + replicated,
					"spring.cache.caffeine.spec=maximumSize=10000,expireAfterWrite=10m")
			.run();
		if (context.containsBean("vrCacheExtension") != replicated) {
			throw new IllegalStateException("The application does not have the cache that is to be measured");
		}
		return context.getBean(Prices.class);
	}

	private static void measure(String row, Prices prices, int round) {
		ThreadMXBean threads = ManagementFactory.getThreadMXBean();
		int loads = prices.loads();
		long startNanos = threads.getCurrentThreadCpuTime();
		for (int call = 0; call < CALLS_PER_TURN; call++) {
			String product = PRODUCTS.get(call % PRODUCTS.size());
			if (prices.of(product, 3) != product.hashCode() * 3) {
				throw new IllegalStateException("The price of " + product + " is wrong");
			}
		}
		double micros = (threads.getCurrentThreadCpuTime() - startNanos) / 1e3 / CALLS_PER_TURN;
		if (round >= 0) {
			if (prices.loads() != loads) {
				throw new IllegalStateException("Some calls of '" + row + "' were no hits");
			}
			System.out.printf(Locale.ROOT, "%scost %s %.4f%n", LoadAgent.PREFIX, row, micros);
		}
	}

	static class Prices {

		private int loads;

		@Cacheable("prices")
		public int of(String product, int quantity) {
			this.loads++;
			return product.hashCode() * quantity;
		}

		public int loads() {
			return this.loads;
		}

	}

}
