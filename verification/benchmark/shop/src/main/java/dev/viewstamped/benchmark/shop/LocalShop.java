package dev.viewstamped.benchmark.shop;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.springframework.context.annotation.Bean;
import org.springframework.integration.support.locks.DefaultLockRegistry;

/** The floor: instances that share nothing, with Tomcat's sessions. */
public class LocalShop {

	public static void main(String[] args) throws IOException {
		Shop.run(LocalShop.class, args, (context) -> false);
	}

	@Bean
	Locks locks() {
		return Locks.of(new DefaultLockRegistry());
	}

	@Bean
	RateLimit rateLimit() {
		Map<String, Long> fullAt = new ConcurrentHashMap<>();
		return (caller) -> {
			synchronized (fullAt) {
				long after = RateLimit.take(fullAt.get(caller), System.currentTimeMillis());
				if (after != 0) {
					fullAt.put(caller, after);
				}
				return after != 0;
			}
		};
	}

}
