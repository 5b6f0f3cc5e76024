package com.example.ratelimit;

import java.time.Duration;
import java.util.stream.IntStream;

import dev.viewstamped.test.VrTest;
import dev.viewstamped.test.VrTestClock;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.web.servlet.handler.MappedInterceptor;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the guide's rate limit.
 */
@VrTest
class RateLimitTests {

	@Autowired
	private MappedInterceptor interceptor;

	@Test
	void allowsABurstAndThenOneRequestPerInterval(@Autowired VrTestClock clock) throws Exception {
		assertAllows("ann", 10);
		assertAllows("bob", 10);
		clock.advance(Duration.ofMinutes(1));
		assertAllows("ann", 1);
		clock.advance(Duration.ofHours(1));
		assertAllows("ann", 10);
	}

	@Test
	void newCallersShareABucketWhileTheMapIsFull(@Autowired RateLimit limit) throws Exception {
		IntStream.range(0, RateLimit.MAX_CALLERS).parallel().forEach((caller) -> limit.acquire("user:" + caller));
		assertAllows("new", 10);
		assertAllows("newer", 0);
		assertAllows("7", 9);
	}

	private void assertAllows(String user, int requests) throws Exception {
		MockHttpServletRequest request = new MockHttpServletRequest();
		request.setRemoteUser(user);
		MockHttpServletResponse response = new MockHttpServletResponse();
		for (int i = 0; i <= requests; i++) {
			assertThat(this.interceptor.preHandle(request, response, this)).isEqualTo(i < requests);
		}
		assertThat(response.getStatus()).isEqualTo(429);
		assertThat(response.getHeader("Retry-After")).asInt().isBetween(1, 61);
	}

	@SpringBootConfiguration
	@Import({ RateLimit.class, RateLimitConfiguration.class })
	static class Application {

	}

}
