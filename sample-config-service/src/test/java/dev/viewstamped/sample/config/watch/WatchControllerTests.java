package dev.viewstamped.sample.config.watch;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import dev.viewstamped.sample.config.Http;
import dev.viewstamped.sample.config.ServiceTest;
import dev.viewstamped.sample.config.security.Permissions;
import dev.viewstamped.sample.config.store.Scope;
import dev.viewstamped.sample.config.watch.WatchClient.Event;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.ArgumentCaptor;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link WatchController} with one replica.
 */
@ServiceTest
@Tag("thorough")
class WatchControllerTests {

	private final String application = "app-" + UUID.randomUUID();

	private final List<WatchClient> clients = new ArrayList<>();

	@Autowired
	private Watchers watchers;

	@LocalServerPort
	private int port;

	private Http http;

	@BeforeEach
	void setUp() {
		this.http = new Http("http://localhost:" + this.port);
	}

	/**
	 * Open streams cause queries, which would disturb the stubbing of other tests.
	 */
	@AfterEach
	void endStreams() {
		this.clients.forEach(WatchClient::close);
		this.watchers.endAll();
	}

	@Test
	void sendsOneEventForEachLaterRevisionOfTheSelectedSources() {
		write("dev/before");
		WatchClient client = watch("&profile=dev,eu", null);
		this.http.put("/api/v1/configs/other-" + this.application + "/dev/a", "1");
		write("prod/a");
		HttpResponse<String> changed = this.http.send("POST", "/api/v1/changes", """
				{"comment":"two\\n\\nlines","changes":[
				{"application":"%1$s","profile":"dev","key":"before","delete":true},
				{"application":"%1$s","profile":"eu","key":"b","value":"planted","secret":true},
				{"application":"%1$s","profile":"prod","key":"c","value":"1"}]}""".formatted(this.application));
		Event event = client.await("change", 1).get(0);
		assertThat(event.id()).endsWith(":" + Http.requiredHeader(changed, "VR-Op"));
		assertThat(event.json().propertyNames()).containsExactly("revision", "time", "author", "comment", "changes");
		assertThat(event.json().get("comment").asString()).isEqualTo("two\n\nlines");
		assertThat(event.json().get("changes").toString()).isEqualTo("""
				[{"application":"%1$s","profile":"dev","key":"before","type":"deleted"},\
				{"application":"%1$s","profile":"eu","key":"b","type":"created"}]""".formatted(this.application));
	}

	@Test
	void resumesAfterRevisionUnlessThereIsLastEventId() {
		long first = write("dev/a");
		long second = write("dev/b");
		long third = write("dev/c");
		List<Event> events = watch("&after=" + first, null).await("change", 2);
		assertThat(events).extracting(Event::revision).containsExactly(second, third);
		assertThat(watch("&after=" + first, events.get(0).id()).await("change", 1)).extracting(Event::revision)
			.containsExactly(third);
	}

	@Test
	void resetsPositionInTheFutureOrOfAnotherGroup() {
		long latest = write("dev/a");
		WatchClient ahead = watch("&after=" + (latest + 1000), null);
		WatchClient foreign = watch("", UUID.randomUUID() + ":1");
		assertThat(ahead.await("reset", 1).get(0).data()).contains("future-revision");
		assertThat(foreign.await("reset", 1).get(0).data()).contains("other-group");
		long next = write("dev/b");
		assertThat(ahead.await("change", 1)).extracting(Event::revision).containsExactly(next);
		assertThat(foreign.await("change", 1)).extracting(Event::revision).containsExactly(next);
	}

	@ParameterizedTest
	@ValueSource(strings = { "after=-1", "after=x:1", "after=99999999999999999999", "application=a/b", "profile=a,,b" })
	void badParameterIsRefused(String parameter) {
		HttpResponse<String> response = this.http.get("/api/v1/watch?" + parameter, "Accept", "text/event-stream");
		assertThat(response.statusCode()).isEqualTo(400);
		assertThat(Http.header(response, "Content-Type")).isEqualTo("application/problem+json");
	}

	@Test
	void selectionIsLimitedToWhatTheUserMayRead() {
		Scope shop = Scope.of(List.of("shop"));
		assertThat(select("reader:shop")).isEqualTo(new Selection(shop, Set.of(), shop));
		assertThat(select("reader:shop", "shop", "application").applications().includes("application")).isTrue();
		assertThatExceptionOfType(AccessDeniedException.class).isThrownBy(() -> select("reader:shop", "shop", "bank"));
		assertThatExceptionOfType(AccessDeniedException.class).isThrownBy(() -> select("none", "application"));
	}

	private static Selection select(String authority, String... applications) {
		SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("user", "", authority));
		try {
			Watchers watchers = mock();
			new WatchController(watchers, new WatchLoop(watchers), new Permissions()).watch(Set.of(applications),
					Set.of(), null, null, new MockHttpServletRequest(), new MockHttpServletResponse());
			ArgumentCaptor<Selection> selection = ArgumentCaptor.captor();
			then(watchers).should().add(any(), selection.capture(), any());
			return selection.getValue();
		}
		finally {
			SecurityContextHolder.clearContext();
		}
	}

	@Test
	void headRequestOpensNoStream() {
		assertThat(Http.header(this.http.send("HEAD", "/api/v1/watch", null), "Content-Type"))
			.startsWith("text/event-stream");
		assertThat(
				Http.json(this.http.get("/actuator/metrics/config.watch.streams")).at("/measurements/0/value").asInt())
			.isZero();
	}

	@Test
	void stalledWatcherDelaysNoOtherAndCatchesUp() throws IOException {
		WatchClient client = watch("", null);
		try (StalledWatcher stalled = new StalledWatcher("http://localhost:" + this.port)) {
			long revision = write("dev/a");
			assertThat(client.await("change", 1)).extracting(Event::revision).containsExactly(revision);
			assertThat(StalledWatcher.countStalled(this.http)).isOne();
			stalled.verifyCatchesUp();
		}
	}

	private WatchClient watch(String parameters, @Nullable String lastEventId) {
		WatchClient client = new WatchClient(
				List.of("http://localhost:" + this.port + "/api/v1/watch?application=" + this.application + parameters),
				lastEventId);
		this.clients.add(client);
		client.await("ready", 1);
		return client;
	}

	private long write(String path) {
		return Long.parseLong(
				Http.requiredHeader(this.http.put("/api/v1/configs/" + this.application + "/" + path, "1"), "VR-Op"));
	}

}
