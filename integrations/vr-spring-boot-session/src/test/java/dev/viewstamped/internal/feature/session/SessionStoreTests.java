package dev.viewstamped.internal.feature.session;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.internal.handler.execution.LocalOperations;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import dev.viewstamped.session.ReplicatedSession;
import dev.viewstamped.session.ReplicatedSessionRepository;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.core.convert.support.GenericConversionService;
import org.springframework.core.serializer.support.DeserializingConverter;
import org.springframework.core.serializer.support.SerializingConverter;
import org.springframework.session.SaveMode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link SessionStore} in a group whose timers do not fire, as when many timers
 * are overdue after an outage.
 */
class SessionStoreTests {

	private static final Duration TOO_LONG = Duration.ofHours(1);

	private final LocalOperations group = new LocalOperations(
			new ServiceReplica((state) -> new SessionStore(state, 1 << 20)));

	/**
	 * Whether the serializer appends a different byte each time, to mimic encryption.
	 */
	private boolean salted;

	private byte salt;

	@Test
	void sessionThatHasExpiredIsNotFound() {
		String id = createSession(Map.of());
		this.group.advance(TOO_LONG);
		assertThat(repository(TOO_LONG).findById(id)).isNull();
		assertThat(repository(Duration.ZERO).findById(id)).as("the session has expired").isNull();
	}

	@Test
	void instanceWithSlowClockDoesNotReviveExpiredSession() {
		String id = createSession(Map.of());
		this.group.advance(TOO_LONG);
		ReplicatedSessionRepository late = repository(Duration.ZERO);
		ReplicatedSession session = Objects.requireNonNull(late.findById(id));
		session.setAttribute("colour", "blue");
		late.save(session);
		assertThat(late.findById(id)).isNull();
	}

	@Test
	void sizeLimitsCountUncompressedBytes() {
		assertThatExceptionOfType(CommandRejectedException.class)
			.isThrownBy(() -> createSession(Map.of("zeros", new byte[2 << 20])))
			.withMessageContaining("vr.limits.command-size");
	}

	@Test
	void instanceWithFastClockDoesNotExpireSession() {
		assertThat(repository(TOO_LONG).findById(createSession(Map.of()))).isNotNull();
	}

	@ParameterizedTest
	@EnumSource(SaveMode.class)
	void readDoesNotOverwriteChangeWhenAttributeReserializesDifferently(SaveMode mode) {
		// The capacity is serialized but recomputed on deserialization
		Map<String, String> cart = new HashMap<>(1000);
		cart.put("tea", "green");
		String id = createSession(Map.of("cart", cart));
		ReplicatedSessionRepository repository = repository(Duration.ZERO);
		repository.setSaveMode(mode);
		ReplicatedSession reader = Objects.requireNonNull(repository.findById(id));
		ReplicatedSession writer = Objects.requireNonNull(repository.findById(id));
		change(reader, (read) -> assertThat(read).hasSize(1));
		change(writer, (read) -> read.put("milk", "whole"));
		repository.save(writer);
		repository.save(reader);
		assertThat(cart(repository, id)).containsOnlyKeys("tea", "milk");
		change(writer, (read) -> read.remove("milk"));
		repository.save(writer);
		assertThat(cart(repository, id)).as("as it was read").containsOnlyKeys("tea");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void readDoesNotOverwriteChangeWhenSerializationIsNotDeterministic(boolean salted) {
		this.salted = salted;
		Set<Object> items = new HashSet<>();
		for (int i = 0; i < 20; i++) {
			// Arrays have identity hash codes, so each deserialization orders them
			// differently
			items.add(salted ? "item" + i : new int[] { i });
		}
		String id = createSession(Map.of("items", items));
		ReplicatedSessionRepository repository = repository(Duration.ZERO);
		ReplicatedSession reader = Objects.requireNonNull(repository.findById(id));
		ReplicatedSession writer = Objects.requireNonNull(repository.findById(id));
		assertThat(reader.<Set<Object>>getRequiredAttribute("items")).hasSize(20);
		writer.<Set<Object>>getRequiredAttribute("items").add("more");
		repository.save(writer);
		repository.save(reader);
		assertThat(Objects.requireNonNull(repository.findById(id)).<Set<Object>>getRequiredAttribute("items"))
			.hasSize(21);
	}

	/**
	 * Modify the cart and set it again, as a controller with {@code @SessionAttributes}
	 * does.
	 */
	private static void change(ReplicatedSession session, Consumer<Map<String, String>> change) {
		Map<String, String> cart = session.getRequiredAttribute("cart");
		change.accept(cart);
		session.setAttribute("cart", cart);
	}

	private static Map<String, String> cart(ReplicatedSessionRepository repository, String id) {
		return Objects.requireNonNull(repository.findById(id)).getRequiredAttribute("cart");
	}

	private String createSession(Map<String, Object> attributes) {
		ReplicatedSessionRepository repository = repository(Duration.ZERO);
		ReplicatedSession session = repository.createSession();
		attributes.forEach(session::setAttribute);
		repository.save(session);
		return session.getId();
	}

	private ReplicatedSessionRepository repository(Duration clock) {
		GenericConversionService serializer = new GenericConversionService();
		serializer.addConverter(Object.class, byte[].class, (value) -> {
			byte[] bytes = new SerializingConverter().convert(value);
			byte[] extended = Arrays.copyOf(bytes, bytes.length + 1);
			extended[bytes.length] = this.salted ? this.salt++ : 0;
			return extended;
		});
		serializer.addConverter(byte[].class, Object.class, new DeserializingConverter());
		return new ReplicatedSessionRepository(this.group, serializer, () -> UUID.randomUUID().toString(),
				Clock.fixed(Instant.EPOCH.plus(clock), ZoneOffset.UTC));
	}

}
