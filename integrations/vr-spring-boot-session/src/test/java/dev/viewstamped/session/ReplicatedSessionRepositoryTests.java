package dev.viewstamped.session;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.template.CommandObserver;
import dev.viewstamped.test.EmbeddedVr;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.security.core.userdetails.User;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.FlushMode;
import org.springframework.session.ReactiveFindByIndexNameSessionRepository;
import org.springframework.session.SaveMode;
import org.springframework.session.Session;
import org.springframework.session.events.AbstractSessionEvent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;
import static org.springframework.session.FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME;

/**
 * Tests the Spring Session repository contract and the additional behavior of this
 * implementation.
 */
@SpringBootTest(classes = ReplicatedSessionRepositoryTests.Application.class, properties = "spring.session.timeout=20m")
@EmbeddedVr
@Tag("slow")
@Tag("thorough")
class ReplicatedSessionRepositoryTests {

	private static final AtomicInteger COMMANDS = new AtomicInteger();

	private static final List<String> EVENTS = new CopyOnWriteArrayList<>();

	@Autowired
	private ReplicatedSessionRepository repository;

	@AfterEach
	void reset() {
		this.repository.setSaveMode(SaveMode.ON_GET_ATTRIBUTE);
		this.repository.setFlushMode(FlushMode.ON_SAVE);
	}

	@Test
	void attributeBeyondTheLimitIsRefusedAsItIsSet() {
		ReplicatedSession session = this.repository.createSession();
		IntStream.range(0, 20_000).forEach((i) -> session.setAttribute("a" + i, i));
		assertThatIllegalArgumentException().isThrownBy(() -> session.setAttribute("last", 1))
			.withMessageContainingAll("'last'", "20000");
		session.setAttribute("a0", 1);
		assertThat(session.getAttributeNames()).hasSize(20_000);
	}

	@Test
	void findReturnsSavedSessionUntilDeleted() {
		ReplicatedSession session = this.repository.createSession();
		session.setAttribute("colour", "blue");
		assertThat(this.repository.findById(session.getId())).isNull();
		this.repository.save(session);
		ReplicatedSession found = find(session);
		assertThat(found.getId()).isEqualTo(session.getId());
		assertThat(found.getAttributeNames()).containsExactly("colour");
		assertThat(found.<String>getAttribute("colour")).isEqualTo("blue");
		assertThat(found.getCreationTime()).isEqualTo(session.getCreationTime());
		assertThat(found.getLastAccessedTime()).isCloseTo(session.getLastAccessedTime(), within(Duration.ofSeconds(5)));
		assertThat(found.getMaxInactiveInterval()).isEqualTo(Duration.ofMinutes(20));
		assertThat(found.isExpired()).isFalse();
		this.repository.deleteById(session.getId());
		assertThat(this.repository.findById(session.getId())).isNull();
	}

	@Test
	void repositoryWorksInsideARead(@Autowired VrOperations vr) {
		vr.read(ReadOptions.stale(), () -> {
			String id = created(Map.of("colour", "blue"));
			assertThat(attributes(find(id))).isEqualTo(Map.of("colour", "blue"));
			return null;
		});
	}

	@Test
	void concurrentRequestsPreserveEachOthersChanges() {
		String id = created(Map.of("removed", 1, "replaced", 1, "kept", 1));
		ReplicatedSession first = find(id);
		ReplicatedSession second = find(id);
		first.removeAttribute("removed");
		first.setAttribute("first", 2);
		second.setAttribute("replaced", 2);
		second.setMaxInactiveInterval(Duration.ofHours(1));
		String newId = first.changeSessionId();
		this.repository.save(first);
		this.repository.save(second);
		assertThat(this.repository.findById(id)).isNull();
		ReplicatedSession found = find(newId);
		assertThat(attributes(found)).isEqualTo(Map.of("replaced", 2, "kept", 1, "first", 2));
		assertThat(found.getMaxInactiveInterval()).isEqualTo(Duration.ofHours(1));
	}

	@Test
	void inFlightRequestDoesNotResurrectDeletedSession() {
		String id = created(Map.of());
		ReplicatedSession inFlight = find(id);
		this.repository.deleteById(id);
		inFlight.setAttribute("late", true);
		inFlight.changeSessionId();
		this.repository.save(inFlight);
		assertThat(this.repository.findById(id)).isNull();
		assertThat(this.repository.findById(inFlight.getId())).isNull();
	}

	@Test
	void saveWithoutChangesSendsNoCommand() {
		String id = created(Map.of("cart", new ArrayList<>(List.of("tea"))));
		int before = COMMANDS.get();
		ReplicatedSession session = find(id);
		session.setLastAccessedTime(Instant.now().plusSeconds(119));
		session.setAttribute("cart", new ArrayList<>(List.of("tea")));
		this.repository.save(session);
		this.repository.save(session);
		assertThat(COMMANDS).hasValue(before);
		session.setLastAccessedTime(Instant.now().plusSeconds(121));
		this.repository.save(session);
		this.repository.save(session);
		assertThat(COMMANDS).hasValue(before + 1);
		ReplicatedSession onInstanceWithSlowClock = find(id);
		onInstanceWithSlowClock.setLastAccessedTime(Instant.now().minusSeconds(3600));
		this.repository.save(onInstanceWithSlowClock);
		assertThat(COMMANDS).hasValue(before + 2);
	}

	@Test
	void mutatedAttributeIsSavedAccordingToSaveMode() {
		String id = created(Map.of("cart", new ArrayList<>(List.of("tea"))));
		this.repository.setSaveMode(SaveMode.ON_SET_ATTRIBUTE);
		addTo(id, "milk");
		assertThat(find(id).<List<String>>getAttribute("cart")).containsExactly("tea");
		this.repository.setSaveMode(SaveMode.ON_GET_ATTRIBUTE);
		addTo(id, "milk");
		assertThat(find(id).<List<String>>getAttribute("cart")).containsExactly("tea", "milk");
		int before = COMMANDS.get();
		ReplicatedSession session = find(id);
		attributes(session);
		this.repository.save(session);
		assertThat(COMMANDS).hasValue(before);
	}

	@Test
	void immediateFlushModeSavesEachChange() {
		this.repository.setFlushMode(FlushMode.IMMEDIATE);
		ReplicatedSession session = this.repository.createSession();
		session.setAttribute("colour", "blue");
		assertThat(attributes(find(session))).isEqualTo(Map.of("colour", "blue"));
		session.removeAttribute("colour");
		assertThat(find(session).getAttributeNames()).isEmpty();
	}

	@Test
	void findByPrincipalNameReturnsSessionsOfUser() {
		SecurityContext context = new SecurityContextImpl(UsernamePasswordAuthenticationToken.authenticated(
				new User("ann", "secret", AuthorityUtils.createAuthorityList("ADMIN")), null,
				AuthorityUtils.createAuthorityList("ADMIN")));
		String byContext = created(Map.of("SPRING_SECURITY_CONTEXT", context));
		String byName = created(Map.of(PRINCIPAL_NAME_INDEX_NAME, "ann"));
		created(Map.of(PRINCIPAL_NAME_INDEX_NAME, "anna"));
		created(Map.of());
		assertThat(this.repository.findByPrincipalName("ann")).containsOnlyKeys(byContext, byName);
		ReplicatedSession session = find(byContext);
		assertThat(session.<SecurityContext>getAttribute("SPRING_SECURITY_CONTEXT")).isEqualTo(context);
		session.changeSessionId();
		this.repository.save(session);
		assertThat(this.repository.findByPrincipalName("ann")).containsOnlyKeys(session.getId(), byName);
		session.removeAttribute("SPRING_SECURITY_CONTEXT");
		this.repository.save(session);
		this.repository.deleteById(byName);
		assertThat(this.repository.findByPrincipalName("ann")).isEmpty();
		assertThat(this.repository.findByIndexNameAndIndexValue("colour", "blue")).isEmpty();
	}

	@Test
	void bothStacksUnderstandBothNamesOfThePrincipalIndex(@Autowired VrOperations vr) {
		String reactiveName = ReactiveFindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME;
		String first = created(Map.of(PRINCIPAL_NAME_INDEX_NAME, "eve"));
		String second = created(Map.of(reactiveName, "eve"));
		for (String index : List.of(PRINCIPAL_NAME_INDEX_NAME, reactiveName)) {
			assertThat(this.repository.findByIndexNameAndIndexValue(index, "eve")).containsOnlyKeys(first, second);
			assertThat(new ReactiveReplicatedSessionRepository(vr).findByIndexNameAndIndexValue(index, "eve").block())
				.containsOnlyKeys(first, second);
		}
		ReplicatedSession session = find(second);
		session.removeAttribute(reactiveName);
		this.repository.save(session);
		assertThat(this.repository.findByPrincipalName("eve")).containsOnlyKeys(first);
	}

	@Test
	void nonSerializableAttributeIsRejectedByName() {
		ReplicatedSession session = this.repository.createSession();
		assertThatIllegalArgumentException().isThrownBy(() -> session.setAttribute("thread", Thread.currentThread()))
			.withMessageContaining("'thread'")
			.withMessageContaining("java.lang.Thread");
	}

	@Test
	void sessionExpiresUnlessAccessed() {
		String used = unusedFor(Duration.ofMinutes(22).minusSeconds(3));
		String unused = unusedFor(Duration.ofMinutes(22).minusSeconds(3));
		ReplicatedSession session = find(used);
		session.setLastAccessedTime(Instant.now());
		this.repository.save(session);
		// Sessions expire in order
		awaitExpiry(unused);
		assertThat(this.repository.findById(used)).isNotNull();
		session.setMaxInactiveInterval(Duration.ofMillis(1));
		this.repository.save(session);
		awaitExpiry(used);
		assertThat(this.repository.findById(unusedFor(Duration.ofMinutes(22)))).isNull();
	}

	@Test
	void eventsCarrySessionWithAttributes() {
		String deleted = created(Map.of("colour", "blue"));
		this.repository.deleteById(deleted);
		String expired = unusedFor(Duration.ofHours(1));
		Awaitility.await()
			.untilAsserted(
					() -> assertThat(EVENTS).containsSubsequence("SessionCreatedEvent " + deleted + " {colour=blue}",
							"SessionDeletedEvent " + deleted + " {colour=blue}",
							"SessionCreatedEvent " + expired + " {}", "SessionExpiredEvent " + expired + " {}"));
	}

	@Test
	void requestFromBeforeALoginGetsNoIdForIt() {
		String id = created(Map.of("cart", "apples"));
		ReplicatedSession early = find(id);
		ReplicatedSession login = find(id);
		login.changeSessionId();
		login.setAttribute(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, "victim");
		this.repository.save(login);
		assertThat(this.repository.findById(early.changeSessionId())).isNull();
		assertThat(this.repository.findByPrincipalName("victim")).containsOnlyKeys(login.getId());
	}

	@Test
	void loginThatLosesTheIdToAnotherRequestGetsItsOwnSession() {
		String id = created(Map.of("cart", "apples"));
		ReplicatedSession login = find(id);
		String taken = find(id).changeSessionId();
		login.changeSessionId();
		login.setAttribute(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, "second");
		this.repository.save(login);
		assertThat(attributes(find(taken))).isEqualTo(Map.of("cart", "apples"));
		assertThat(attributes(find(login))).containsEntry("cart", "apples").containsValue("second");
	}

	@Test
	void logoutThatLosesTheIdToAnotherRequestEndsTheLogin() {
		String id = created(Map.of(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, "loser"));
		ReplicatedSession logout = find(id);
		find(id).changeSessionId();
		logout.changeSessionId();
		logout.removeAttribute(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME);
		this.repository.save(logout);
		assertThat(this.repository.findByPrincipalName("loser")).isEmpty();
	}

	@Test
	void requestFromBeforeALogoutCannotRestoreTheLogin() {
		String user = FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME;
		String id = created(Map.of(user, "leaver"));
		ReplicatedSession early = find(id);
		ReplicatedSession logout = find(id);
		logout.removeAttribute(user);
		this.repository.save(logout);
		early.setAttribute("token", "refreshed");
		this.repository.save(early);
		logout.setAttribute("note", "bye");
		this.repository.save(logout);
		assertThat(attributes(find(id))).isEqualTo(Map.of("note", "bye"));
		assertThat(this.repository.findById(early.changeSessionId())).isNull();
	}

	private String unusedFor(Duration time) {
		ReplicatedSession session = this.repository.createSession();
		session.setLastAccessedTime(Instant.now().minus(time));
		this.repository.save(session);
		return session.getId();
	}

	private void awaitExpiry(String id) {
		Awaitility.await().untilAsserted(() -> assertThat(this.repository.findById(id)).isNull());
	}

	@Test
	void oversizedSaveLeavesSessionUnchanged() {
		String id = created(Map.of());
		ReplicatedSession session = find(id);
		for (int i = 0; i < 6; i++) {
			session.setAttribute("large" + i, new byte[600_000]);
			this.repository.save(session);
		}
		session.setAttribute("large", new byte[600_000]);
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> this.repository.save(session))
			.withMessageContaining("the limit is 4194304");
		assertThat(find(id).getAttributeNames()).hasSize(6);
		this.repository.deleteById(id);
		assertThat(this.repository.findById(id)).isNull();
	}

	private void addTo(String id, String item) {
		ReplicatedSession session = find(id);
		session.<List<String>>getRequiredAttribute("cart").add(item);
		this.repository.save(session);
	}

	private String created(Map<String, Object> attributes) {
		ReplicatedSession session = this.repository.createSession();
		attributes.forEach(session::setAttribute);
		this.repository.save(session);
		return session.getId();
	}

	private ReplicatedSession find(ReplicatedSession session) {
		return find(session.getId());
	}

	private ReplicatedSession find(String id) {
		return Objects.requireNonNull(this.repository.findById(id), () -> "No session " + id);
	}

	private static Map<String, Object> attributes(Session session) {
		return session.getAttributeNames()
			.stream()
			.collect(Collectors.toMap((name) -> name, session::getRequiredAttribute));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		@EventListener
		void on(AbstractSessionEvent event) {
			EVENTS.add("%s %s %s".formatted(event.getClass().getSimpleName(), event.getSessionId(),
					attributes(event.getSession())));
		}

		@Bean
		CommandObserver commandCounter() {
			return (command, outcome, nanos) -> {
				if (command.startsWith("vr.session.") && !command.contains("find")) {
					COMMANDS.incrementAndGet();
				}
			};
		}

	}

}
