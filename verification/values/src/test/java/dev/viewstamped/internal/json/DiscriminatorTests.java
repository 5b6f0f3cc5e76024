package dev.viewstamped.internal.json;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Set;

import com.example.stored.JavaValues.Cat;
import com.example.stored.JavaValues.Pet;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.viewstamped.internal.json.mapper.ExactJson;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.annotation.JsonNaming;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for classes that have a property with the name of their type ID.
 */
@SuppressWarnings("NullAway")
class DiscriminatorTests {

	private final ValueCodec<Pet> pets = ValueCodec.of(Pet.class, ExactJson.mapper());

	@Test
	void discriminatorThatWasNeverSetIsReadAsTheTypeId() {
		byte[] json = this.pets.encode(cat(null));
		assertThat(json).asString().isEqualTo("{\"pet_type\":\"cat\",\"lives\":9}");
		assertThat(this.pets.decode(json).getPetType()).isEqualTo("cat");
		ValueCodec.<Shelter>of(Shelter.class, ExactJson.mapper()).encode(new Shelter(Set.of(cat(null), cat("cat"))));
	}

	@Test
	void discriminatorThatDiffersFromTheTypeIdIsRefused() {
		assertThatIllegalArgumentException().isThrownBy(() -> this.pets.encode(cat("dog")))
			.withMessageContainingAll("petType is 'dog' but would be read back as 'cat'", "name of the type ID");
	}

	@Test
	void unknownPropertyIsKeptBesideTheDiscriminator() {
		byte[] stored = "{\"pet_type\":\"cat\",\"lives\":8,\"toy\":1}".getBytes(StandardCharsets.UTF_8);
		assertThat(this.pets.replace(stored, cat(null))).asString()
			.isEqualTo("{\"toy\":1,\"pet_type\":\"cat\",\"lives\":9}");
	}

	@Test
	void discriminatorOfASubtypeNeedNotBeDeclaredAsVisible() {
		ValueCodec<Payment> payments = ValueCodec.of(Payment.class, ExactJson.mapper());
		byte[] json = payments.encode(new Card("card", 5));
		assertThat(json).asString().isEqualTo("{\"payment_kind\":\"card\",\"cents\":5}");
		assertThat(payments.encode(new Card(null, 5))).isEqualTo(json);
		assertThat(payments.decode(json)).isEqualTo(new Card("card", 5));
	}

	@Test
	void typeIdIsNoUnknownPropertyOfASubtypeWithoutADiscriminator() {
		JsonType payments = new JsonType(ExactJson.mapper(), ExactJson.mapper().constructType(Payment.class));
		assertThat(payments.unknownProperties(payments.write(new byte[0], new Cash(5)), 0)).isEmpty();
	}

	@Test
	void typeIdStaysHiddenIfNoSubtypeHasADiscriminator() {
		Labels labels = new Labels();
		labels.put("a", "b");
		ValueCodec<Attachment> attachments = ValueCodec.of(Attachment.class, ExactJson.mapper());
		assertThat(attachments.decode(attachments.encode(labels))).isEqualTo(labels);
	}

	private static Cat cat(String petType) {
		Cat cat = new Cat();
		cat.setPetType(petType);
		return cat;
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
	sealed interface Attachment {

	}

	@SuppressWarnings("serial")
	static final class Labels extends LinkedHashMap<String, String> implements Attachment {

	}

	record Shelter(Set<Pet> pets) {
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "payment_kind")
	sealed interface Payment {

	}

	sealed interface Electronic extends Payment {

	}

	@JsonTypeName("card")
	@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
	record Card(String paymentKind, int cents) implements Electronic {
	}

	@JsonTypeName("cash")
	record Cash(int cents) implements Payment {
	}

}
