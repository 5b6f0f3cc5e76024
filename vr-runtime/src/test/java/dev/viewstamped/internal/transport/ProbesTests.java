package dev.viewstamped.internal.transport;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

import com.sun.net.httpserver.HttpServer;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.discovery.GroupSummary;
import dev.viewstamped.internal.protocol.discovery.Probe;
import dev.viewstamped.internal.protocol.discovery.ProbeResult;
import dev.viewstamped.internal.protocol.model.GroupAncestry;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Succession;
import dev.viewstamped.internal.protocol.replica.report.GroupFacts;
import dev.viewstamped.internal.thread.GroupThreads;
import dev.viewstamped.internal.transport.http.Exchange;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Probes}.
 */
class ProbesTests {

	private static final ProbeResult ANSWER = new ProbeResult.InGroup("a:1", 7,
			new GroupSummary(new GroupFacts(new UUID(1, 2), 1234, 56),
					GroupAncestry.NONE.succeededBy(new UUID(1, 2), new UUID(3, 4), List.of(),
							new Succession(new Viewstamp(1, 2, 3), false, 8, true, false)),
					5, true, List.of(new Member(6, "b:1")), 1, true, GroupSummary.Activity.RUNNING,
					new Viewstamp(5, 0, 9), Map.of(6, Lifecycle.STOPPING)));

	private static final Probe PROBE = new Probe("c:1", "shop.production");

	private final GroupThreads threads = new GroupThreads();

	private final SocketSelector selector = new SocketSelector(new CountedBacklog());

	private final HttpServer server;

	ProbesTests() throws IOException {
		this.server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
		this.server.start();
	}

	@AfterEach
	void close() {
		this.server.stop(0);
		this.selector.close();
		this.threads.close();
	}

	@Test
	void answerNeedsAnAcceptedSecret() {
		serve(true, (request) -> probes(new SharedSecret("new", "old")).answer(request, (caller) -> ANSWER));
		assertThat(ask("new")).isEqualTo(ANSWER);
		assertThat(ask("old")).isEqualTo(ANSWER);
		assertThat(ask("other")).isEqualTo(new ProbeResult.Unknown("has a different vr.transport.secret"));
	}

	@Test
	void probeAndAnswerCarryTheirInstallations() {
		serve(true, (request) -> probes(new SharedSecret("secret")).answer(request,
				(probe) -> new ProbeResult.OtherInstallation("not " + probe.installation())));
		assertThat(ask("secret")).isEqualTo(new ProbeResult.OtherInstallation("not shop.production"));
	}

	@Test
	void instanceThatCannotAnswerYetCountsAsUnknown() {
		serve(true, (request) -> probes(new SharedSecret("secret")).answer(request,
				(probe) -> new ProbeResult.Unknown("")));
		assertThat(ask("secret")).isEqualTo(new ProbeResult.Unknown(
				"is starting, or has yet to resolve vr.discovery.dns", ProbeResult.Unknown.Cause.STARTING));
	}

	@Test
	void replayedAnswerIsRejected() {
		List<Probes.Response> answers = new CopyOnWriteArrayList<>();
		serve(true, (request) -> {
			answers.add(probes(new SharedSecret("secret")).answer(request, (caller) -> ANSWER));
			return answers.get(0);
		});
		assertThat(ask("secret")).isEqualTo(ANSWER);
		assertThat(ask("secret")).isInstanceOf(ProbeResult.Unknown.class);
	}

	@ParameterizedTest
	@CsvSource({ "false, 200, true", "false, 302, true", "false, 401, true", "false, 404, true", "false, 500, false",
			"true, 200, false", "true, 404, false", "true, 503, false" })
	void onlyUnmarkedStatusBelow500MayBeAnOlderRelease(boolean marked, int status, boolean older) {
		serve(marked, (request) -> new Probes.Response(status, new byte[] { 9 }));
		assertThat(ask("secret")).isInstanceOf(older ? ProbeResult.Unmarked.class : ProbeResult.Unknown.class);
	}

	@Test
	void silentServerIsGivenUp() {
		this.server.createContext("/vr/probe", (exchange) -> {
		});
		assertThat(probes(new SharedSecret("secret")).ask(address(), PROBE, Duration.ofSeconds(1)))
			.isEqualTo(new ProbeResult.Unknown("no answer", ProbeResult.Unknown.Cause.SLOW));
	}

	@ParameterizedTest
	@CsvSource({ "false, 404, Unmarked", "false, 503, connection refused", "true, 421, vr.transport.port differs",
			"true, 200, vr.transport.port differs" })
	void refusedPortIsAnOlderReleaseOnlyIfTheApplicationAnswersUnmarked(boolean marked, int status, String expected) {
		serve(marked, (request) -> new Probes.Response(status, new byte[] { 1, 9, 1, 9 }));
		MemberAddresses addresses = new MemberAddresses() {

			@Override
			public List<URI> peers() {
				return List.of();
			}

			@Override
			public URI applicationBase(String address, boolean refused) {
				return base(address());
			}

		};
		assertThat(probes(new SharedSecret("secret"), addresses).ask("127.0.0.1:1", PROBE, Duration.ofMinutes(1)))
			.asString()
			.contains(expected);
	}

	@ParameterizedTest
	@CsvSource({ "true, REFUSED", "false, OTHER" })
	void addressRefusesOnlyIfBothPortsDo(boolean closed, ProbeResult.Unknown.Cause cause) {
		serve(false, (request) -> new Probes.Response(503, new byte[] { 9 }));
		MemberAddresses addresses = new MemberAddresses() {

			@Override
			public List<URI> peers() {
				return List.of();
			}

			@Override
			public URI applicationBase(String address, boolean refused) {
				return base(closed ? "127.0.0.1:2" : address());
			}

		};
		assertThat(probes(new SharedSecret("secret"), addresses).ask("127.0.0.1:1", PROBE, Duration.ofMinutes(1)))
			.isInstanceOfSatisfying(ProbeResult.Unknown.class, (it) -> assertThat(it.cause()).isEqualTo(cause));
	}

	@Test
	void unmarkedAnswerIsNoOlderReleaseIfTheLibraryAnswersBelowTheContextPath() {
		this.server.createContext("/shop/vr/probe", (exchange) -> {
			exchange.getResponseHeaders().set(Exchange.MARK_HEADER, "1");
			exchange.sendResponseHeaders(Probes.Response.STARTING, -1);
		});
		MemberAddresses addresses = new MemberAddresses() {

			@Override
			public List<URI> peers() {
				return List.of();
			}

			@Override
			public URI applicationBase(String address, boolean refused) {
				return URI.create("ws://" + address + "/shop/vr");
			}

		};
		assertThat(probes(new SharedSecret("secret"), addresses).ask(address(), PROBE, Duration.ofMinutes(1)))
			.isInstanceOf(ProbeResult.Unknown.class);
	}

	private void serve(boolean marked, Function<String, Probes.Response> responder) {
		this.server.createContext("/vr/probe", (exchange) -> {
			Probes.Response response = responder.apply(exchange.getRequestHeaders().getFirst(Probes.REQUEST_HEADER));
			if (marked) {
				exchange.getResponseHeaders().set(Exchange.MARK_HEADER, "1");
			}
			exchange.sendResponseHeaders(response.status(), response.body().length);
			exchange.getResponseBody().write(response.body());
			exchange.close();
		});
	}

	private ProbeResult ask(String secret) {
		return probes(new SharedSecret(secret)).ask(address(), PROBE, Duration.ofMinutes(1));
	}

	private String address() {
		return "127.0.0.1:" + this.server.getAddress().getPort();
	}

	private Probes probes(SharedSecret secret) {
		return probes(secret, List::of);
	}

	private Probes probes(SharedSecret secret, MemberAddresses addresses) {

		TransportSettings settings = new TransportSettings("shop", TransportSettings.NO_MEMBER, UUID.randomUUID(), 0,
				secret, secret, null, 1024, 1024, Duration.ofMinutes(1));
		return new Probes(new TransportContext(settings, addresses, new SecureRandom(), System::nanoTime, this.selector,
				this.threads));
	}

}
