package com.example.shop.replicated;

import java.util.concurrent.CountDownLatch;

import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.stereotype.Component;

/**
 * A runner that never returns, like the loop of a consumer. The shop works, but never
 * reports that it is ready.
 */
@Component
@ConditionalOnBooleanProperty("shop.endless")
class EndlessRunner implements ApplicationRunner {

	@Override
	public void run(ApplicationArguments arguments) throws InterruptedException {
		new CountDownLatch(1).await();
	}

}
