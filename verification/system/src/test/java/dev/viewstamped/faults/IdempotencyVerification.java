package dev.viewstamped.faults;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import dev.viewstamped.faults.PaymentApplication.Books;
import dev.viewstamped.faults.PaymentApplication.LedgerEntry;
import dev.viewstamped.faults.PaymentApplication.Receipt;
import dev.viewstamped.faults.harness.RetryingClient.Success;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.LocalGroup;
import dev.viewstamped.faults.harness.RetryingClient;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Retries HTTP requests with their idempotency keys while replicas are killed, and checks
 * that each request has happened exactly once.
 * <p>
 * At the end, every request is sent again, and must get the same response. The test fails
 * if no retry received the result of an earlier attempt.
 * <p>
 * The options start with {@code -Ddeployment.}: {@code storage}, {@code requests},
 * {@code clients} (the sending threads), {@code kills} and {@code seed}, which determines
 * the requests and the killed backups, but not the timing.
 */
class IdempotencyVerification {

	private static final int REQUESTS = Integer.getInteger("deployment.requests", 10_000);

	private static final int CLIENTS = Integer.getInteger("deployment.clients", 32);

	private static final int KILLS = Integer.getInteger("deployment.kills", 6);

	private static final long SEED = Long.getLong("deployment.seed", System.nanoTime());

	private static final String STORAGE = System.getProperty("deployment.storage", "memory");

	/** Keeps up some load during a restart, and leaves CPU time for it. */
	private static final int REQUESTS_PER_POLL = 5;

	private final Random random = new Random(SEED);

	private final RetryingClient client = new RetryingClient();

	private final List<Payment> payments = Stream.generate(this::newPayment).limit(REQUESTS).toList();

	/** The requests that the next free client sends. */
	private final Queue<Payment> due = new ConcurrentLinkedQueue<>();

	/** The first response for each key. */
	private final Map<String, Success<Receipt>> responses = new ConcurrentHashMap<>();

	private final AtomicInteger answered = new AtomicInteger();

	private int released;

	@Test
	void eachRequestHappensOnce() throws Exception {
		System.out.printf("%d requests from %d clients, %d kills, %s, -Ddeployment.seed=%d%n", REQUESTS, CLIENTS, KILLS,
				STORAGE, SEED);
		try (LocalGroup group = new LocalGroup(PaymentApplication.PROGRAM, "deployment/idempotency", LocalGroup.MEMBERS,
				"--vr.storage.mode=" + STORAGE, "--management.endpoints.web.exposure.include=vr");
				GroupDriver driver = new GroupDriver(group)) {
			driver.awaitAllNormal();
			for (int i = 0; i < CLIENTS; i++) {
				driver.repeat(Duration.ofMillis(10), this::sendDue);
			}
			for (int round = 0; round < KILLS; round++) {
				killDuringRequests(group, driver, round);
			}
			verifyBooks();
			reportAndVerifyReplays();
			// The keys have survived the restarts, so sending them again changes nothing
			this.payments.forEach((payment) -> this.due.add(payment.atNextReplica()));
			driver.await("all requests are answered again", () -> this.answered.get() == 2 * REQUESTS);
			driver.finishLoad();
			verifyBooks();
			System.out.printf("Each request happened once, and got the same response when it was sent again%n%s%n",
					this.client);
		}
	}

	private Payment newPayment() {
		return new Payment(new UUID(this.random.nextLong(), this.random.nextLong()).toString(),
				this.random.nextInt(1, 100_000), this.random.nextInt(LocalGroup.MEMBERS));
	}

	private void sendDue() {
		for (Payment payment = this.due.poll(); payment != null; payment = this.due.poll()) {
			Success<Receipt> response = this.client.post(payment.replica(), "/payments?cents=" + payment.cents(),
					payment.key(), Receipt.class);
			assertThat(response.body().cents()).as("amount of %s", payment).isEqualTo(payment.cents());
			Success<Receipt> first = this.responses.computeIfAbsent(payment.key(), (key) -> response);
			assertThat(response.body()).as("response to %s", payment).isEqualTo(first.body());
			this.answered.incrementAndGet();
		}
	}

	/**
	 * Send a round's share of the requests. The kill comes while all clients are busy.
	 */
	private void killDuringRequests(LocalGroup group, GroupDriver driver, int round) throws Exception {
		int start = this.released;
		int end = (int) ((round + 1L) * REQUESTS / KILLS);
		List<Integer> victims = chooseVictims(round, driver.awaitPrimary());
		releaseUpTo((start + end) / 2);
		driver.await("the clients are busy", () -> this.answered.get() > start + (end - start) / 8);
		victims.forEach((id) -> group.process(id).kill());
		System.out.printf("Killed %s after %d responses%n", victims, this.answered.get());
		for (int id : victims) {
			group.restart(id);
		}
		driver.await("the replicas " + victims + " have recovered", () -> {
			releaseUpTo(Math.min(end, this.released + REQUESTS_PER_POLL));
			return GroupDriver.allAreNormal();
		});
		releaseUpTo(end);
		driver.await(end + " requests have succeeded", () -> this.answered.get() == end);
	}

	/**
	 * Alternate between the primary and a backup. A durable group also survives the loss
	 * of all processes.
	 */
	private List<Integer> chooseVictims(int round, int primary) {
		if (STORAGE.equals("durable") && round == KILLS - 1) {
			return IntStream.range(0, LocalGroup.MEMBERS).boxed().toList();
		}
		int offset = (round % 2 == 0) ? 0 : this.random.nextInt(1, LocalGroup.MEMBERS);
		return List.of((primary + offset) % LocalGroup.MEMBERS);
	}

	private void releaseUpTo(int end) {
		this.due.addAll(this.payments.subList(this.released, end));
		this.released = end;
	}

	private void verifyBooks() {
		assertThat(this.responses.values().stream().map((response) -> response.body().number()).sorted().toList())
			.as("numbers of the receipts")
			.isEqualTo(LongStream.rangeClosed(1, REQUESTS).boxed().toList());
		for (int id = 0; id < LocalGroup.MEMBERS; id++) {
			int replica = id;
			Books books = RetryingClient.get(id, "/books", Books.class);
			assertThat(books.payments()).as("payments at replica %d", id).isEqualTo(REQUESTS);
			assertThat(books.ledger().size()).as("keys at replica %d", id).isEqualTo(REQUESTS);
			this.responses.forEach((key, response) -> assertThat(books.ledger().get(key))
				.as("ledger of replica %d for %s", replica, key)
				.isEqualTo(new LedgerEntry(1, response.body())));
		}
	}

	/**
	 * A response is a replay if it has the result of an earlier attempt, which the client
	 * had seen fail.
	 */
	private void reportAndVerifyReplays() {
		long retried = this.responses.values().stream().filter((response) -> response.attempt() > 1).count();
		long replays = this.responses.values()
			.stream()
			.filter((response) -> response.body().attempt() < response.attempt())
			.count();
		System.out.printf("%d requests were retried, and %d of them had happened in an earlier attempt%n", retried,
				replays);
		assertThat(replays).as("retries of requests that had already happened").isPositive();
	}

	private record Payment(String key, long cents, int replica) {

		Payment atNextReplica() {
			return new Payment(this.key, this.cents, (this.replica + 1) % LocalGroup.MEMBERS);
		}

	}

}
