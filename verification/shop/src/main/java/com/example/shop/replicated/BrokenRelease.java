package com.example.shop.replicated;

import java.util.concurrent.CountDownLatch;

import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.stereotype.Component;

/**
 * Turns the shop into a release that never becomes ready, and whose {@link Counter}
 * fails.
 */
@Component
@ConditionalOnBooleanProperty("shop.broken")
class BrokenRelease implements ApplicationRunner {

	@Override
	public void run(ApplicationArguments arguments) throws InterruptedException {
		new CountDownLatch(1).await();
	}

}
