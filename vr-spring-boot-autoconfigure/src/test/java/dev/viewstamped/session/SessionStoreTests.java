package dev.viewstamped.session;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import dev.viewstamped.service.LocalOperations;
import dev.viewstamped.service.ServiceCopy;
import org.junit.jupiter.api.Test;
import org.springframework.core.convert.support.GenericConversionService;
import org.springframework.core.serializer.support.DeserializingConverter;
import org.springframework.core.serializer.support.SerializingConverter;
import org.springframework.session.SaveMode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SessionStore} in a group whose timers do not run, as when many are
 * late after a stop.
 */
class SessionStoreTests {

	private static final Duration TOO_LONG = Duration.ofHours(1);

	private final LocalOperations group = new LocalOperations(new ServiceCopy(SessionStore::new));

	@Test
	void sessionThatHasExpiredIsNotFound() {
		String id = created(Map.of());
		this.group.pass(TOO_LONG);
		assertThat(repository(TOO_LONG).findById(id)).isNull();
		assertThat(repository(Duration.ZERO).findById(id)).as("it has ended").isNull();
	}

	@Test
	void copyWhoseClockIsLateRevivesNoSession() {
		String id = created(Map.of());
		this.group.pass(TOO_LONG);
		ReplicatedSessionRepository late = repository(Duration.ZERO);
		ReplicatedSession session = Objects.requireNonNull(late.findById(id));
		session.setAttribute("colour", "blue");
		late.save(session);
		assertThat(late.findById(id)).isNull();
	}

	@Test
	void copyWhoseClockIsEarlyLogsNobodyOut() {
		assertThat(repository(TOO_LONG).findById(created(Map.of()))).isNotNull();
	}

	@Test
	void readOverwritesNoChangeThoughItsAttributeIsWrittenAsOtherBytes() {
		// Its capacity is written, and chosen anew when it is read
		Map<String, String> cart = new HashMap<>(1000);
		cart.put("tea", "green");
		String id = created(Map.of("cart", cart));
		ReplicatedSessionRepository repository = repository(Duration.ZERO);
		repository.setSaveMode(SaveMode.ON_GET_ATTRIBUTE);
		ReplicatedSession reader = Objects.requireNonNull(repository.findById(id));
		ReplicatedSession writer = Objects.requireNonNull(repository.findById(id));
		assertThat(reader.<Map<String, String>>getRequiredAttribute("cart")).hasSize(1);
		writer.<Map<String, String>>getRequiredAttribute("cart").put("milk", "whole");
		repository.save(writer);
		repository.save(reader);
		assertThat(cart(repository, id)).containsOnlyKeys("tea", "milk");
		writer.<Map<String, String>>getRequiredAttribute("cart").remove("milk");
		repository.save(writer);
		assertThat(cart(repository, id)).as("as it was read").containsOnlyKeys("tea");
	}

	private static Map<String, String> cart(ReplicatedSessionRepository repository, String id) {
		return Objects.requireNonNull(repository.findById(id)).getRequiredAttribute("cart");
	}

	private String created(Map<String, Object> attributes) {
		ReplicatedSessionRepository repository = repository(Duration.ZERO);
		ReplicatedSession session = repository.createSession();
		attributes.forEach(session::setAttribute);
		repository.save(session);
		return session.getId();
	}

	private ReplicatedSessionRepository repository(Duration clock) {
		GenericConversionService serializer = new GenericConversionService();
		serializer.addConverter(Object.class, byte[].class, new SerializingConverter());
		serializer.addConverter(byte[].class, Object.class, new DeserializingConverter());
		return new ReplicatedSessionRepository(this.group, serializer, () -> UUID.randomUUID().toString(),
				Clock.fixed(Instant.EPOCH.plus(clock), ZoneOffset.UTC));
	}

}
