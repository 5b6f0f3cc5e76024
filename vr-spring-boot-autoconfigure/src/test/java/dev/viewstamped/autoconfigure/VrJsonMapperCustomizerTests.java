package dev.viewstamped.autoconfigure;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedName;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ValueType;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.handler.HandlerKind;
import dev.viewstamped.internal.handler.HandlerRegistry;
import dev.viewstamped.internal.handler.HandlerSignature;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.json.ValueCodec;
import dev.viewstamped.internal.json.mapper.ExactJson;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.protocol.state.PageTree;
import dev.viewstamped.internal.spi.CandidateBean;
import org.junit.jupiter.api.Test;
import org.mockito.Mockito;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.module.SimpleModule;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link VrJsonMapperCustomizer}.
 */
@SuppressWarnings("NullAway")
class VrJsonMapperCustomizerTests {

	private static final VrJsonMapperCustomizer ENCRYPTING = (builder) -> builder.addMixIn(Patient.class, Secret.class)
		.addMixIn(Chart.class, Secret.class);

	private static final VrJsonMapperCustomizer ALL_STRINGS = (builder) -> builder.addModule(
			new SimpleModule().addSerializer(String.class, new Encrypt()).addDeserializer(String.class, new Decrypt()));

	private final WebApplicationContextRunner runner = new WebApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class))
		.withUserConfiguration(Ward.class, Admissions.class);

	@Test
	void mixInAppliesToValuesAndEvents() {
		this.runner.withBean(VrJsonMapperCustomizer.class, () -> ENCRYPTING).run((context) -> {
			Patient patient = new Patient("ann", "measles");
			assertThat(context.getBean(Ward.class).admit("bed", patient)).isEqualTo(patient);
			assertThat(stored(context, "patients", "bed")).contains("\"name\":\"ann\"").doesNotContain("measles");
			assertThat(stored(context, "vr.events", "")).contains("ann").doesNotContain("measles");
			assertThat(context.getBean(Admissions.class).patients.poll(10, TimeUnit.SECONDS)).isEqualTo(patient);
		});
	}

	@Test
	void moduleAffectsNeitherKeysNorTheLibrarysRecords() {
		this.runner.withBean(VrJsonMapperCustomizer.class, () -> ALL_STRINGS).run((context) -> {
			context.getBean(Ward.class).admit("bed", new Patient("annabel", "measles"));
			assertThat(stored(context, "patients", "bed")).doesNotContain("annabel", "measles");
			assertThat(stored(context, "names", "bed")).doesNotContain("annabel");
			assertThat(stored(context, "vr.events", "")).contains(Patient.class.getName()).doesNotContain("measles");
		});
	}

	@Test
	void moduleAppliesToArgumentsCommandsAndResultsOfTheApplicationOnly() throws Exception {
		PayloadMapper mapper = new PayloadMapper(List.of(ALL_STRINGS::customize));
		HandlerSignature admit = new HandlerRegistry(mapper, true).signatureOf(
				CandidateBean.of("ward",
						new Ward(new ReplicatedMaps(new PayloadMapper()), Mockito.mock(CommandContext.class))),
				Ward.class.getDeclaredMethod("admit", String.class, Patient.class));
		Patient patient = new Patient("ann", "measles");
		assertThat(mapper.encode("a", admit.type(), new Object[] { "window", patient })).asString()
			.doesNotContain("window", "measles");
		assertThat(mapper.encodeResult(admit.type(), patient)).asString().doesNotContain("measles");
		assertThat(mapper.encode("a", mapper.typeOf(HandlerKind.COMMAND, Note.class), new Note("measles"))).asString()
			.doesNotContain("measles");
		assertThat(mapper.encode("a", mapper.typeOf(HandlerKind.COMMAND, OwnNote.class), new OwnNote("measles")))
			.asString()
			.contains("measles");
	}

	@Test
	void dirtyCheckSeesThroughARandomInitializationVector() {
		this.runner.withBean(VrJsonMapperCustomizer.class, () -> ENCRYPTING).run((context) -> {
			Ward ward = context.getBean(Ward.class);
			ward.diagnose("bed", "measles");
			String before = stored(context, "charts", "bed");
			ward.diagnose("bed", "measles");
			assertThat(stored(context, "charts", "bed")).isEqualTo(before);
			assertThat(ward.diagnose("bed", "rubella")).isEqualTo("measles");
			assertThat(stored(context, "charts", "bed")).isNotEqualTo(before).doesNotContain("rubella");
			assertThat(ward.diagnose("bed", "mumps")).isEqualTo("rubella");
		});
	}

	@Test
	void valueFromBeforeTheModuleIsEncryptedWhenItIsPutAgain() {
		ValueCodec<Patient> codec = ValueCodec.of(Patient.class, ExactJson.mapper(List.of(ENCRYPTING::customize)));
		byte[] before = "{\"name\":\"ann\",\"diagnosis\":\"measles\",\"age\":7}".getBytes(StandardCharsets.UTF_8);
		assertThat(codec.update(before, codec.decode(before))).isSameAs(before);
		assertThat(codec.replace(before, codec.decode(before))).asString()
			.contains("\"age\":7")
			.doesNotContain("measles");
	}

	@Test
	void moduleThatLosesDataIsRefused() {
		SimpleModule module = new SimpleModule().addSerializer(String.class, new Encrypt());
		ValueCodec<List<String>> codec = ValueCodec.of(new ValueType<List<String>>() {
		}.type(), ExactJson.mapper(List.of((builder) -> builder.addModule(module))));
		assertThatIllegalArgumentException().isThrownBy(() -> codec.encode(List.of("measles")));
	}

	private static String stored(ApplicationContext context, String map, String key) {
		ReplicaGroup group = context.getBean(ReplicaGroup.class);
		PageTree entries = group.service().snapshot().map(map);
		return new String(entries.get(group.maps().encodeKey(map, key)), StandardCharsets.UTF_8);
	}

	record Patient(String name, String diagnosis) {
	}

	record Note(String text) implements Command<Void> {
	}

	@ReplicatedName("vr.note")
	record OwnNote(String text) implements Command<Void> {
	}

	static class Chart {

		String diagnosis = "";

	}

	abstract static class Secret {

		@JsonSerialize(using = Encrypt.class)
		@JsonDeserialize(using = Decrypt.class)
		String diagnosis;

	}

	static class Ward {

		private final ReplicatedMap<String, Patient> patients;

		private final ReplicatedMap<String, String> names;

		private final ReplicatedMap<String, Chart> charts;

		private final CommandContext context;

		Ward(ReplicatedState state, CommandContext context) {
			this.patients = state.map("patients", String.class, Patient.class);
			this.names = state.map("names", String.class, String.class);
			this.charts = state.map("charts", String.class, Chart.class);
			this.context = context;
		}

		@ReplicatedCommand("ward.admit")
		Patient admit(String bed, Patient patient) {
			this.patients.put(bed, patient);
			this.names.put(bed, patient.name());
			this.context.publish(patient);
			return patient;
		}

		@ReplicatedCommand("ward.diagnose")
		String diagnose(String bed, String diagnosis) {
			Chart chart = this.charts.get(bed);
			if (chart == null) {
				chart = new Chart();
				this.charts.put(bed, chart);
			}
			String before = chart.diagnosis;
			chart.diagnosis = diagnosis;
			return before;
		}

	}

	static class Admissions {

		final BlockingQueue<Patient> patients = new LinkedBlockingQueue<>();

		@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
		void admitted(Patient patient) {
			this.patients.add(patient);
		}

	}

	static class Encrypt extends ValueSerializer<String> {

		@Override
		public void serialize(String value, JsonGenerator generator, SerializationContext context) {
			String nonce = UUID.randomUUID().toString();
			byte[] encrypted = crypt(Cipher.ENCRYPT_MODE, nonce, value.getBytes(StandardCharsets.UTF_8));
			generator.writeString(nonce + ":" + HexFormat.of().formatHex(encrypted));
		}

	}

	static class Decrypt extends ValueDeserializer<String> {

		@Override
		public String deserialize(JsonParser parser, DeserializationContext context) {
			String[] parts = parser.getString().split(":");
			return (parts.length == 1) ? parts[0] : new String(
					crypt(Cipher.DECRYPT_MODE, parts[0], HexFormat.of().parseHex(parts[1])), StandardCharsets.UTF_8);
		}

	}

	private static byte[] crypt(int mode, String nonce, byte[] bytes) {
		try {
			Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
			cipher.init(mode, new SecretKeySpec(new byte[16], "AES"),
					new GCMParameterSpec(128, nonce.getBytes(StandardCharsets.UTF_8)));
			return cipher.doFinal(bytes);
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
