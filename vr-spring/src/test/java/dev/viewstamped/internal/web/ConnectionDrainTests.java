package dev.viewstamped.internal.web;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.servlet.FilterChain;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

import static org.assertj.core.api.Assertions.assertThat;

@Timeout(60)
class ConnectionDrainTests {

	private final AtomicInteger closes = new AtomicInteger();

	private final ConnectionDrain drain = new ConnectionDrain(this.closes::incrementAndGet);

	private final MockHttpServletRequest request = new MockHttpServletRequest("PUT", "/items/1");

	private final MockHttpServletResponse response = new MockHttpServletResponse();

	@Test
	void responseClosesConnectionDuringDrain() throws Exception {
		new DrainFilter(this.drain).doFilter(this.request, this.response, new MockFilterChain());
		assertThat(this.response.getHeader("Connection")).isNull();
		this.drain.start();
		new DrainFilter(this.drain).doFilter(this.request, this.response, new MockFilterChain());
		assertThat(this.response.getHeader("Connection")).isEqualTo("close");
	}

	@Test
	void requestThatOffersHttp2CountsAsAnOrdinaryOne() {
		this.request.addHeader("Upgrade", "h2c");
		this.drain.start();
		filter((_, _) -> assertThat(this.drain.openRequests()).isOne());
		assertThat(this.response.getHeader("Connection")).isEqualTo("close");
	}

	@Test
	void peerConnectionIsAcceptedDuringDrain() throws Exception {
		this.request.addHeader("Upgrade", "websocket");
		this.drain.start();
		new DrainFilter(this.drain).doFilter(this.request, this.response, new MockFilterChain());
		assertThat(this.response.getHeader("Connection")).isNull();
	}

	@Test
	void portStaysOpenWhileKeepAliveRequestIsInFlight() throws Exception {
		CountDownLatch arrived = new CountDownLatch(1);
		CountDownLatch respond = new CountDownLatch(1);
		FilterChain slow = (request, response) -> {
			arrived.countDown();
			awaitQuietly(respond);
		};
		CompletableFuture<Void> call = CompletableFuture.runAsync(() -> filter(slow));
		awaitQuietly(arrived);
		this.drain.start();
		CompletableFuture<Void> end = CompletableFuture.runAsync(this.drain::finish);
		assertThat(this.closes).hasValue(0);
		respond.countDown();
		call.get(30, TimeUnit.SECONDS);
		end.get(30, TimeUnit.SECONDS);
		assertThat(this.closes).hasValue(1);
	}

	@Test
	void portStaysOpenWhileAsyncRequestIsInFlight() throws Exception {
		this.request.setAsyncSupported(true);
		filter((request, response) -> request.startAsync());
		this.drain.start();
		CompletableFuture<Void> end = CompletableFuture.runAsync(this.drain::finish);
		assertThat(this.closes).hasValue(0);
		Objects.requireNonNull(this.request.getAsyncContext()).complete();
		end.get(30, TimeUnit.SECONDS);
		assertThat(this.closes).hasValue(1);
	}

	private void filter(FilterChain chain) {
		try {
			new DrainFilter(this.drain).doFilter(this.request, this.response, chain);
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static void awaitQuietly(CountDownLatch latch) {
		try {
			latch.await();
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
