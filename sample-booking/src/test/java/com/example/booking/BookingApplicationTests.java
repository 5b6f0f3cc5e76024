package com.example.booking;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.sdk.trace.data.SpanData;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.http.HttpStatus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests the application over HTTP on three replicas. Every scenario runs twice: before
 * and after the primary is killed.
 */
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
@ExtendWith(OutputCaptureExtension.class)
class BookingApplicationTests {

	private static final String PASSWORD = "correct horse";

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	private static final BookingCluster cluster = new BookingCluster();

	private static final AtomicInteger customers = new AtomicInteger();

	private static Account ann;

	private static Account bob;

	@BeforeAll
	static void start() {
		cluster.start();
		ann = signUp("@example.com");
		bob = signUp("@example.com");
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	/**
	 * Register a customer at the primary, and log in at a backup.
	 */
	private static Account signUp(String domain) {
		String name = "customer" + customers.incrementAndGet();
		Browser browser = new Browser();
		browser
			.post(primary(), "/customers", Map.of("name", name, "email", name + domain, "password", PASSWORD), Map.of())
			.expect(HttpStatus.CREATED);
		browser.logIn(backup(), name, PASSWORD, true).expectRedirect("/");
		return new Account(name, name + domain, browser);
	}

	private static String announce(int capacity) {
		return ann.browser()
			.post(backup(), "/shows", new Show("Hamlet", capacity), Map.of())
			.expect(HttpStatus.CREATED)
			.asString();
	}

	private static Browser.Response hold(Browser browser, String replica, String show, Integer... seats) {
		return hold(browser, replica, UUID.randomUUID().toString(), show, List.of(seats));
	}

	private static Browser.Response hold(Browser browser, String replica, String key, String show,
			List<Integer> seats) {
		return browser.post(replica, "/shows/" + show + "/holds", seats, Map.of("Idempotency-Key", key));
	}

	private static Browser.Response confirm(Browser browser, String replica, String order) {
		return browser.put(replica, "/orders/" + order + "/confirmation", Map.of());
	}

	private static String buy(Account account, String show, int seat) {
		String order = idOf(hold(account.browser(), backup(), show, seat));
		confirm(account.browser(), backup(), order).expect(HttpStatus.OK);
		return order;
	}

	private static String idOf(Browser.Response hold) {
		return hold.expect(HttpStatus.CREATED).get("id").asString();
	}

	private static List<String> valuesOf(JsonNode array, String property) {
		return array.valueStream().map((element) -> element.get(property).asString()).toList();
	}

	private static void awaitMail(Account account, String order) {
		await().atMost(PATIENCE)
			.untilAsserted(() -> assertThat(cluster.mailsTo(account.email()))
				.containsOnlyOnce("Your tickets for Hamlet: order " + order));
	}

	private static SpanData awaitSpan(int member, Predicate<SpanData> condition) {
		return await().atMost(PATIENCE)
			.until(() -> cluster.spans(member).stream().filter(condition).findFirst(), Optional::isPresent)
			.orElseThrow();
	}

	private static String primary() {
		return cluster.url(cluster.primary());
	}

	private static String backup() {
		return cluster.url(cluster.backup());
	}

	@Nested
	@org.junit.jupiter.api.Order(1)
	class WithAllReplicas extends Scenarios {

	}

	@Nested
	@org.junit.jupiter.api.Order(2)
	class WhenThePrimaryIsKilled {

		@Test
		void sessionsKeysCursorsHoldsAndMailsCarryOn() {
			Account account = signUp("@example.com");
			Browser browser = account.browser();
			String show = announce(3);
			String first = buy(account, show, 1);
			String second = buy(account, show, 2);
			String cursor = browser.get(primary(), "/orders?size=1").expect(HttpStatus.OK).get("nextCursor").asString();
			String held = idOf(hold(browser, primary(), "before-the-crash", show, List.of(3)));
			awaitMail(account, second);

			cluster.loseFirstPrimary();

			for (String replica : cluster.urls()) {
				assertThat(idOf(hold(browser, replica, "before-the-crash", show, List.of(3)))).isEqualTo(held);
				JsonNode page = browser.get(replica, "/orders?cursor=" + cursor).expect(HttpStatus.OK);
				assertThat(valuesOf(page.get("content"), "id")).containsExactly(first);
				hold(bob.browser(), replica, show, 3).expectProblem(HttpStatus.CONFLICT);
			}
			cluster.clock().advance(Orders.HOLD_TIME);
			awaitMail(bob, buy(bob, show, 3));
		}

	}

	@Nested
	@org.junit.jupiter.api.Order(3)
	class WithoutTheFirstPrimary extends Scenarios {

		@BeforeAll
		static void kill() {
			cluster.loseFirstPrimary();
		}

	}

	abstract static class Scenarios {

		@Test
		void soldOutShowGivesTheProblemDetailOfTheApplication() {
			String show = announce(3);
			hold(ann.browser(), backup(), show, 1, 2).expect(HttpStatus.CREATED);
			for (String replica : cluster.urls()) {
				JsonNode problem = hold(bob.browser(), replica, show, 2, 3).expectProblem(HttpStatus.CONFLICT);
				assertThat(problem).isEqualTo(JsonMapper.shared()
					.valueToTree(Map.of("type", "https://booking.example.com/problems/sold-out", "title", "Sold out",
							"status", 409, "detail", "Hamlet is sold out", "seatsLeft", 1)));
			}
		}

		@Test
		void takenSeatIsAConflictThatHoldsNoOtherSeat() {
			String show = announce(10);
			String order = idOf(hold(ann.browser(), backup(), show, 1, 2));
			for (String replica : cluster.urls()) {
				JsonNode problem = hold(bob.browser(), replica, show, 2, 3).expectProblem(HttpStatus.CONFLICT);
				assertThat(problem.get("code").asString()).isEqualTo("unique-index-violation");
				assertThat(problem.get("traceId").asString()).hasSize(32);
				assertThat(problem.toString()).doesNotContain(order);
			}
			hold(ann.browser(), backup(), show, 3).expect(HttpStatus.CREATED);
		}

		@Test
		void badInputIsAnsweredWithItsViolations() {
			String show = announce(10);
			for (String replica : cluster.urls()) {
				assertThat(violations(ann.browser().post(replica, "/shows", new Show(" ", 0), Map.of())))
					.containsExactlyInAnyOrder("show.title", "show.capacity");
				assertThat(violations(hold(ann.browser(), replica, show))).containsExactly("seats");
				assertThat(violations(hold(ann.browser(), replica, show, -1))).containsExactly("seats[]");
				assertThat(violations(ann.browser().get(replica, "/orders?size=0"))).containsExactly("size");
				ann.browser().get(replica, "/orders?cursor=*").expectProblem(HttpStatus.BAD_REQUEST);
				hold(ann.browser(), replica, "k".repeat(256), show, List.of(1)).expectProblem(HttpStatus.BAD_REQUEST);
			}
		}

		private List<String> violations(Browser.Response response) {
			return valuesOf(response.expectProblem(HttpStatus.BAD_REQUEST).get("violations"), "path");
		}

		@Test
		void anonymousUserSeesShowsButMustLogInForSeats() {
			String show = announce(10);
			for (String replica : cluster.urls()) {
				Browser anonymous = new Browser();
				anonymous.get(replica, "/shows/" + show).expect(HttpStatus.OK);
				anonymous.get(replica, "/orders").expectRedirect("/login");
				hold(anonymous, replica, show, 1).expectRedirect("/login");
			}
			hold(ann.browser(), backup(), show, 1).expect(HttpStatus.CREATED);
		}

		@Test
		void rememberedUserHoldsSeatsButMustLogInToBuyThem() {
			String show = announce(10);
			int seat = 1;
			for (String replica : cluster.urls()) {
				Browser remembered = ann.browser().restarted();
				String order = idOf(hold(remembered, replica, show, seat++));
				confirm(remembered, replica, order).expectRedirect("/login");
				assertThat(remembered.get(replica, "/orders/" + order).expect(HttpStatus.OK).get("confirmed").isNull())
					.isTrue();
				remembered.logIn(replica, ann.name(), PASSWORD, false).expect(HttpStatus.FOUND);
				confirm(remembered, replica, order).expect(HttpStatus.OK);
			}
		}

		@Test
		void orderOfAnotherCustomerIsForbiddenAndStaysAsItIs() {
			String show = announce(10);
			String order = idOf(hold(ann.browser(), backup(), show, 1));
			for (String replica : cluster.urls()) {
				bob.browser().get(replica, "/orders/" + order).expect(HttpStatus.FORBIDDEN);
				confirm(bob.browser(), replica, order).expect(HttpStatus.FORBIDDEN);
			}
			assertThat(ann.browser().get(backup(), "/orders/" + order).expect(HttpStatus.OK).get("confirmed").isNull())
				.isTrue();
			awaitMail(ann, buy(ann, show, 2));
			assertThat(cluster.mailsTo(ann.email())).noneMatch((mail) -> mail.contains(order));
		}

		@Test
		void sessionWorksAtEveryReplicaUntilTheLogout() {
			Browser browser = new Browser();
			browser.logIn(backup(), bob.name(), PASSWORD, false).expectRedirect("/");
			cluster.urls().forEach((replica) -> browser.get(replica, "/orders").expect(HttpStatus.OK));
			browser.post(primary(), "/logout", Map.of(), Map.of()).expectRedirect("/login");
			cluster.urls().forEach((replica) -> browser.get(replica, "/orders").expectRedirect("/login"));
		}

		@Test
		void retryWithTheSameKeyReturnsTheFirstHold() {
			String show = announce(10);
			String key = UUID.randomUUID().toString();
			JsonNode first = hold(ann.browser(), backup(), key, show, List.of(1, 2)).expect(HttpStatus.CREATED);
			for (String replica : cluster.urls()) {
				assertThat(hold(ann.browser(), replica, key, show, List.of(2, 1)).expect(HttpStatus.CREATED))
					.isEqualTo(first);
				hold(ann.browser(), replica, key, show, List.of(3)).expectProblem(HttpStatus.UNPROCESSABLE_CONTENT);
				hold(bob.browser(), replica, key, show, List.of(1, 2)).expectProblem(HttpStatus.CONFLICT);
			}
		}

		@Test
		void ordersComeNewestFirstInPagesFromAnyReplica() {
			Account account = signUp("@example.com");
			String show = announce(10);
			List<String> orders = IntStream.rangeClosed(1, 5).mapToObj((seat) -> buy(account, show, seat)).toList();
			buy(bob, show, 6);
			hold(account.browser(), backup(), show, 7).expect(HttpStatus.CREATED);
			List<List<String>> pages = new ArrayList<>();
			String cursor = "";
			while (cursor != null) {
				String replica = cluster.urls().get(pages.size() % cluster.urls().size());
				JsonNode page = account.browser().get(replica, "/orders?size=2&cursor=" + cursor).expect(HttpStatus.OK);
				pages.add(valuesOf(page.get("content"), "id"));
				cursor = page.get("nextCursor").stringValue();
			}
			assertThat(pages).containsExactly(List.of(orders.get(4), orders.get(3)),
					List.of(orders.get(2), orders.get(1)), List.of(orders.get(0)));
		}

		@Test
		void holdExpiresUnlessItIsConfirmed() {
			String show = announce(10);
			String held = idOf(hold(ann.browser(), backup(), show, 1));
			String bought = buy(ann, show, 2);
			cluster.clock().advance(Orders.HOLD_TIME.minusMinutes(2));
			hold(bob.browser(), backup(), show, 1).expectProblem(HttpStatus.CONFLICT);
			cluster.clock().advance(Duration.ofMinutes(2));
			for (String replica : cluster.urls()) {
				ann.browser().get(replica, "/orders/" + held).expectProblem(HttpStatus.NOT_FOUND);
				ann.browser().get(replica, "/orders/" + bought).expect(HttpStatus.OK);
			}
			confirm(ann.browser(), backup(), held).expectProblem(HttpStatus.NOT_FOUND);
			hold(bob.browser(), backup(), show, 1).expect(HttpStatus.CREATED);
			hold(bob.browser(), backup(), show, 2).expectProblem(HttpStatus.CONFLICT);
		}

		@Test
		void undeliverableMailIsParkedAndTheNextOneGoesOut() {
			String show = announce(10);
			// The gauge has no value until it has been measured
			double parked = await().atMost(PATIENCE).until(cluster::parkedMails, (count) -> !count.isNaN());
			buy(signUp(BookingCluster.UNDELIVERABLE_DOMAIN), show, 1);
			awaitMail(ann, buy(ann, show, 2));
			await().atMost(PATIENCE).untilAsserted(() -> assertThat(cluster.parkedMails()).isEqualTo(parked + 1));
			new Browser().get(primary(), "/actuator/health").expect(HttpStatus.OK);
		}

		@Test
		void oneTraceLeadsFromTheRequestAtABackupToTheHandlerOnThePrimary(CapturedOutput output) {
			String order = idOf(hold(ann.browser(), backup(), announce(10), 1));
			String trace = UUID.randomUUID().toString().replace("-", "");
			int primary = cluster.primary();
			int backup = cluster.backup();
			ann.browser()
				.put(cluster.url(backup), "/orders/" + order + "/confirmation",
						Map.of("traceparent", "00-" + trace + "-00f067aa0ba902b7-01"))
				.expect(HttpStatus.OK);

			SpanData request = awaitSpan(backup, isSpan(trace, SpanKind.SERVER, "http put /orders/{id}/confirmation"));
			SpanData call = awaitSpan(backup, isSpan(trace, SpanKind.CLIENT, "command orders.confirm"));
			SpanData handler = awaitSpan(primary, isSpan(trace, SpanKind.SERVER, "command orders.confirm"));
			assertThat(ancestorsOf(call, backup)).contains(request.getSpanId());
			assertThat(handler.getParentSpanId()).isEqualTo(call.getSpanId());
			assertThat(output.getOut().lines().filter((line) -> line.endsWith("Confirming order " + order)))
				.singleElement()
				.asString()
				.contains("[" + trace + "-" + handler.getSpanId() + "]");

			SpanData mail = awaitSpan(primary,
					(span) -> span.getLinks()
						.stream()
						.anyMatch((link) -> link.getSpanContext().getSpanId().equals(handler.getSpanId())));
			assertThat(mail.getAttributes().get(AttributeKey.stringKey("vr.kind"))).isEqualTo("outbox");
			assertThat(mail.getTraceId()).isNotEqualTo(trace);
		}

		private Predicate<SpanData> isSpan(String trace, SpanKind kind, String name) {
			return (span) -> span.getTraceId().equals(trace) && span.getKind() == kind
					&& span.getName().equalsIgnoreCase(name);
		}

		private Stream<String> ancestorsOf(SpanData span, int member) {
			Map<String, String> parents = cluster.spans(member)
				.stream()
				.collect(Collectors.toMap(SpanData::getSpanId, SpanData::getParentSpanId));
			return Stream.iterate(span.getParentSpanId(), parents::containsKey, parents::get);
		}

	}

	private record Account(String name, String email, Browser browser) {
	}

}
