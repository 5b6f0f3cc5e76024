package dev.viewstamped.internal.feature.session;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import dev.viewstamped.internal.spi.JavaSerialization;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.core.io.ClassPathResource;
import org.springframework.security.web.csrf.CsrfToken;
import org.springframework.security.web.csrf.DefaultCsrfToken;
import org.springframework.util.DigestUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for the default serialization, the compression and the dirty check of attributes.
 */
class SessionAttributeTests {

	private static final AtomicInteger READS = new AtomicInteger();

	private final AttributeSerializer serializer = new AttributeSerializer(new JavaSerialization(null));

	@Test
	void recordedAttributeIsStillReadable() throws IOException {
		byte[] recorded = new ClassPathResource("csrf-token.bin", getClass()).getContentAsByteArray();
		CsrfToken token = (CsrfToken) new SessionAttribute("token", this.serializer, recorded).get(false);
		assertThat(token).extracting(CsrfToken::getToken).isEqualTo("recorded");
		byte[] dictionary = new ClassPathResource("dictionary-1.bin", getClass()).getContentAsByteArray();
		assertThat(DigestUtils.md5DigestAsHex(dictionary)).isEqualTo("2e988baedfc3dd6556ee31daf8651a2a");
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 300, 100_000 })
	void bytesThatDoNotCompressAreStoredAsTheyAre(int length) {
		byte[] plain = new byte[length];
		new Random(length).nextBytes(plain);
		byte[] packed = PackedAttribute.pack(plain);
		assertThat(packed.length - length).isBetween(2, 4);
		assertThat(PackedAttribute.unpack(packed)).isEqualTo(plain);
	}

	@Test
	void attributeIsNotInflatedBeyondItsDeclaredLength() {
		byte[] packed = PackedAttribute.pack(new byte[300]);
		assertThat(PackedAttribute.unpack(packed)).hasSize(300);
		// The second byte of the length, which becomes 172
		packed[2] = 1;
		assertThatIllegalArgumentException().isThrownBy(() -> PackedAttribute.unpack(packed));
	}

	@Test
	void attributeWithAnUnknownEncodingIsAbsentButStays() {
		SessionAttribute attribute = new SessionAttribute("later", this.serializer, new byte[] { 9, 1, 0 });
		assertThat(attribute.get(true)).isNull();
		assertThat(changesOf(attribute)).isEmpty();
	}

	@Test
	void valueWithoutCodeOfItsOwnNeedsNoBaseline() {
		byte[] bytes = this.serializer.write("cart", new ArrayList<>(List.of(new DefaultCsrfToken("a", "b", "c"))));
		assertThat(this.serializer.read("cart", bytes).repeatable()).isTrue();
	}

	@Test
	void valueThatChangesItselfWhenItIsReadIsNotWrittenByARead() {
		SessionAttribute attribute = stored(new Stamped());
		attribute.get(true);
		assertThat(changesOf(attribute)).isEmpty();
	}

	@Test
	void valueThatSerializesDifferentlyAfterReadingIsWrittenOnlyIfItChanges() {
		SessionAttribute attribute = stored(new StringBuilder(1000).append("tea"));
		StringBuilder text = (StringBuilder) Objects.requireNonNull(attribute.get(true));
		assertThat(changesOf(attribute)).isEmpty();
		text.reverse();
		assertThat(changesOf(attribute)).hasSize(1);
	}

	@Test
	void attributeThatTendsToChangeIsStillWrittenOnlyIfItChanges() {
		for (boolean changes : List.of(true, false, true, true, false, false)) {
			SessionAttribute attribute = stored(new StringBuilder(1000).append("tea"));
			StringBuilder text = (StringBuilder) Objects.requireNonNull(attribute.get(true));
			attribute.set(changes ? text.reverse() : text);
			assertThat(changesOf(attribute)).hasSize(changes ? 1 : 0);
		}
	}

	@Test
	void tableThatIsOrderedByIdentityIsNotWrittenByARead() {
		Set<int[]> items = new HashSet<>();
		IntStream.range(0, 20).forEach((i) -> items.add(new int[] { i }));
		SessionAttribute attribute = stored(new ArrayList<>(List.of(Collections.unmodifiableSet(items))));
		attribute.get(true);
		assertThat(changesOf(attribute)).isEmpty();
	}

	@Test
	void onlyTheStackLimitsTheDepth() throws Exception {
		assertThat(stored(studentsAndCourses(100)).get(true)).isNotNull();
		FutureTask<byte[]> deep = new FutureTask<>(() -> {
			assertThat(stored(studentsAndCourses(5_000)).get(true)).isNotNull();
			return this.serializer.write("cart", studentsAndCourses(5_000));
		});
		new Thread(null, deep, "large-stack", 64 << 20).start();
		byte[] bytes = deep.get();
		assertThatIllegalArgumentException().isThrownBy(() -> stored(studentsAndCourses(5_000)))
			.withMessageContaining("-Xss");
		assertThatIllegalArgumentException().isThrownBy(() -> this.serializer.checkReadable("cart", bytes))
			.withMessageContaining("-Xss");
	}

	/**
	 * Return a chain of students and courses, of which neighbours refer to each other.
	 */
	private static Object studentsAndCourses(int count) {
		Linked last = new Linked();
		for (int i = 1; i < 2 * count; i++) {
			Linked next = new Linked();
			next.others.add(last);
			last.others.add(next);
			last = next;
		}
		return last;
	}

	@Test
	void arraysAreBounded() {
		assertThatIllegalArgumentException().isThrownBy(() -> stored(Collections.nCopies(100_000, "tea")))
			.withMessageContaining("far more elements");
	}

	private SessionAttribute stored(Object value) {
		SessionAttribute attribute = new SessionAttribute("cart", this.serializer, null);
		attribute.set(value);
		return new SessionAttribute("cart", this.serializer, changesOf(attribute).get("cart"));
	}

	private static Map<String, byte @Nullable []> changesOf(SessionAttribute attribute) {
		Map<String, byte @Nullable []> changes = new HashMap<>();
		attribute.addChangeTo(changes);
		return changes;
	}

	@SuppressWarnings("serial")
	static class Linked implements Serializable {

		private final List<Linked> others = new ArrayList<>();

	}

	@SuppressWarnings("serial")
	static class Stamped implements Serializable {

		private int stamp;

		private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
			in.defaultReadObject();
			this.stamp = READS.incrementAndGet();
		}

	}

}
