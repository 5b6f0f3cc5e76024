package dev.viewstamped.internal.boot.actuate;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.HeldLock;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.internal.feature.lock.TwoProcesses;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code /actuator/vr/locks}.
 */
@TwoProcesses
class LockOperationsTests {

	private static final String LOCKS = "/actuator/vr/locks";

	private final MockMvcTester web;

	@Autowired
	private ReplicatedLocks locks;

	LockOperationsTests(@Autowired WebApplicationContext context) {
		this.web = MockMvcTester.from(context);
	}

	private MvcTestResult forceRelease(HeldLock lock) {
		return this.web.delete()
			.uri(LOCKS + "?name={name}&fencingToken={number}", lock.name(), lock.fencingToken())
			.exchange();
	}

	@Test
	void heldLockIsNeverListedAsUnused() throws InterruptedException {
		try (HeldLock lock = this.locks.lock("tickets")) {
			assertThat(this.web.get().uri(LOCKS + "?from=tickets").principal(() -> "ada")).bodyJson()
				.extractingPath("$.locks[0]")
				.asMap()
				.containsEntry("fencingToken", lock.fencingToken())
				.doesNotContainEntry("inUse", false);
		}
	}

	@Test
	void lockIsListedAndForceReleased() throws InterruptedException {
		HeldLock lock = Objects.requireNonNull(this.locks.tryLock("stock/äpfel", Duration.ZERO, Duration.ofSeconds(5)));
		CountDownLatch loss = new CountDownLatch(1);
		lock.onLoss(loss::countDown);
		assertThat(this.web.get().uri(LOCKS + "?from=stock").principal(() -> "ada")).hasStatusOk()
			.bodyJson()
			.extractingPath("$.locks[0]")
			.asMap()
			.containsEntry("name", "stock/äpfel")
			.containsEntry("owner", Thread.currentThread().getName())
			.containsEntry("fencingToken", lock.fencingToken())
			.containsEntry("leaseMillis", 5000)
			.containsEntry("inUse", true)
			.containsEntry("waiting", 0)
			.containsKeys("process", "ageMillis");
		assertThat(forceRelease(lock)).hasStatusOk();
		assertThat(loss.await(10, TimeUnit.SECONDS)).isTrue();
		assertThat(forceRelease(lock)).hasStatus(GroupOperations.CONFLICT);
	}

	@Test
	void namesAreMaskedInTheListInItsPositionsAndInARelease() throws InterruptedException {
		List<HeldLock> held = new ArrayList<>();
		for (int i = 0; i < 1001; i++) {
			held.add(this.locks.lock("patient/" + i));
		}
		HeldLock last = held.get(999);
		assertThat(this.web.get().uri(LOCKS)).bodyText()
			.contains("\"name\":\"******\"", "\"next\":\"1000\"")
			.doesNotContain("patient");
		assertThat(this.web.get().uri(LOCKS + "?from=1000")).bodyText()
			.contains("\"fencingToken\":" + last.fencingToken())
			.doesNotContain("patient", "next");
		assertThat(this.web.get().uri(LOCKS + "?from=patient")).hasStatus(400);
		String release = LOCKS + "?fencingToken=" + last.fencingToken();
		assertThat(this.web.delete().uri(release)).hasStatusOk().bodyText().doesNotContain("patient");
		assertThat(this.web.delete().uri(release)).hasStatus(GroupOperations.CONFLICT);
		held.forEach(HeldLock::close);
	}

	@Test
	void incompleteRequestsAreRefused() {
		assertThat(this.web.delete().uri(LOCKS + "?name=a")).hasStatus(400);
		assertThat(this.web.delete().uri(LOCKS + "?name=a&fencingToken=b")).hasStatus(400);
		assertThat(this.web.delete().uri("/actuator/vr/view?name=a&fencingToken=1")).hasStatus(400);
	}

}
