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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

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
		byte[] packed = PackedAttribute.pack(new byte[100]);
		assertThat(PackedAttribute.unpack(packed)).hasSize(100);
		packed[1] = 50;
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
	void tableThatIsOrderedByIdentityIsNotWrittenByARead() {
		Set<int[]> items = new HashSet<>();
		IntStream.range(0, 20).forEach((i) -> items.add(new int[] { i }));
		SessionAttribute attribute = stored(new ArrayList<>(List.of(Collections.unmodifiableSet(items))));
		attribute.get(true);
		assertThat(changesOf(attribute)).isEmpty();
	}

	@Test
	void depthAndArraysAreBounded() {
		Object nested = "";
		for (int depth = 0; depth < 301; depth++) {
			nested = new Object[] { nested };
		}
		Object deep = new Object[] { nested };
		assertThatIllegalArgumentException().isThrownBy(() -> stored(deep)).withMessageContaining("300 deep");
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
	static class Stamped implements Serializable {

		private int stamp;

		private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
			in.defaultReadObject();
			this.stamp = READS.incrementAndGet();
		}

	}

}
