package dev.viewstamped.sample.config.file;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrOperations;
import dev.viewstamped.sample.config.Http;
import dev.viewstamped.sample.config.ServiceTest;
import dev.viewstamped.sample.config.secret.Secrets;
import dev.viewstamped.sample.config.store.ApplyChanges;
import dev.viewstamped.sample.config.store.ConfigEntry;
import dev.viewstamped.sample.config.store.Content;
import dev.viewstamped.sample.config.store.EntryId;
import dev.viewstamped.sample.config.store.FindEntries;
import dev.viewstamped.sample.config.web.ApiException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.Mockito;
import tools.jackson.databind.JsonNode;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.willCallRealMethod;

/**
 * Tests for {@link ImportController} and {@link ExportController}.
 */
@ServiceTest
class ImportControllerTests {

	private static final String SECRET = "hunter2-planted";

	private static final String RULES = "rules: {'[/login]': anon, '[/admin/**]': admin, '[/**]': user}";

	private static final HttpClient CLIENT = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private final String url;

	private final Http http;

	@Autowired
	private VrOperations operations;

	@Autowired
	private Secrets secrets;

	@Autowired
	private ImportController imports;

	@Autowired
	private ExportController exports;

	ImportControllerTests(@LocalServerPort int port) {
		this.url = "http://localhost:" + port;
		this.http = new Http(this.url);
	}

	@AfterEach
	void logOut() {
		SecurityContextHolder.clearContext();
	}

	@Test
	void dryRunShowsWhatTheImportThenAppliesAsOneRevision() throws Exception {
		post("/i-plan/prod?format=properties", "same=1\nchanged=1\ngone=1");
		String file = "same: 1\nchanged: 010\nnew: a&b=c+d%";
		JsonNode dryRun = ok(post("/i-plan/prod?format=yaml&replace=true&dryRun", file));
		assertThat(changes(dryRun)).containsExactly("updated changed 1>8", "deleted gone 1>", "created new >a&b=c+d%");
		assertThat(dryRun.get("unchanged").asInt()).isEqualTo(1);
		assertThat(dryRun.at("/warnings/0/message").asString()).contains("010 is read as '8'");
		assertThat(stored("i-plan")).containsOnlyKeys("same", "changed", "gone");
		JsonNode applied = ok(
				post("/i-plan/prod?format=yaml&replace=true&comment=why&plan=" + dryRun.get("plan").asString(), file));
		assertThat(applied.get("changes")).isEqualTo(dryRun.get("changes"));
		assertThat(stored("i-plan").values())
			.filteredOn((entry) -> entry.revision() == applied.get("revision").asLong())
			.extracting(ConfigEntry::key, ConfigEntry::comment)
			.containsExactly(tuple("changed", "why"), tuple("new", "why"));
		assertThat(ok(post("/i-plan/prod?format=yaml&replace=true", file)).get("revision").asLong()).isZero();
	}

	@Test
	void planFailsIfAnySourceHasChanged() throws Exception {
		byte[] zip = TestFiles.zip("stale1-prod.yml", "a: 1", "stale2-prod.yml", "a: 1");
		String plan = ok(post("?dryRun=true", BodyPublishers.ofByteArray(zip))).get("plan").asString();
		this.http.put("/api/v1/configs/stale2/prod/other", "1");
		assertRefused(post("?plan=" + plan, BodyPublishers.ofByteArray(zip)), 412, "stale2/prod");
		assertThat(stored("stale1")).isEmpty();
	}

	@Test
	void retryIsAReplayAlthoughTheStateHasChanged() throws Exception {
		String plan = "r" + ok(post("/i-retry/prod?format=yaml", "a: 0\ngone: 0")).get("revision").asLong();
		String path = "/i-retry/prod?format=yaml&replace=true&secret=password&plan=" + plan;
		String file = "a: 1\npassword: " + SECRET;
		JsonNode first = ok(post(path, file, "Idempotency-Key", "import-1"));
		assertThat(ok(post(path, file, "Idempotency-Key", "import-1"))).isEqualTo(first);
		post("/i-retry/prod?format=yaml", "a: 2\nlater: 2");
		assertThat(ok(post(path, file, "Idempotency-Key", "import-1"))).isEqualTo(first);
		assertThat(stored("i-retry").values()).extracting(ConfigEntry::value).contains("2", "2").doesNotContain("1");
		assertRefused(post(path, file + "x", "Idempotency-Key", "import-1"), 422, "Idempotency-Key");
	}

	@Test
	void secretsAreEncryptedBeforeTheyEnterACommand() throws Exception {
		String file = "old: '%s'\ndb.Password: %s\npin: 010"
			.formatted(TestFiles.legacyCiphertext(ServiceTest.LEGACY_KEY, SECRET + "é"), SECRET);
		post("/i-secret/prod?format=yaml", "db.Password: was-plain");
		JsonNode report = ok(post("/i-secret/prod?format=yaml&secret=*password,pin,typo", file));
		assertThat(report.toString()).doesNotContain(SECRET, "010", "was-plain").contains("No key matches 'typo'");
		assertThat(revealed("i-secret")).containsExactly(SECRET, SECRET + "é", "8");
		ok(post("/i-secret/prod?format=yaml", "pin: " + SECRET));
		assertThat(revealed("i-secret")).containsExactly(SECRET, SECRET + "é", SECRET);
		assertThat(Mockito.mockingDetails(this.operations)
			.getInvocations()
			.stream()
			.map((call) -> Arrays.toString(call.getArguments())))
			.anyMatch((arguments) -> arguments.contains("ImportSources"))
			.noneMatch((arguments) -> arguments.contains(SECRET));
	}

	@Test
	void dryRunDoesNotConfirmAGuess() throws Exception {
		post("/i-guess/prod?format=yaml&secret=pin", "pin: 1234", "Idempotency-Key", "guess");
		JsonNode right = ok(post("/i-guess/prod?format=yaml&dryRun=true", "pin: 1234"));
		assertThat(right).isEqualTo(ok(post("/i-guess/prod?format=yaml&dryRun=true", "pin: 4321")));
		assertThat(changes(right)).containsExactly("updated pin >");
		assertThat(ok(post("/i-guess/prod?format=yaml&dryRun=true", "pin: 1234", "Idempotency-Key", "guess")))
			.isEqualTo(right);
		EntryId pin = new EntryId("i-guess", "prod", "pin");
		logIn("editor:i-guess");
		Content guess = this.secrets.encrypting("guess", (encryptor) -> encryptor.encrypt(pin, "1234"));
		assertThat(stored("i-guess").values()).extracting(ConfigEntry::content).doesNotContain(guess);
	}

	@Test
	void legacyCiphertextNeedsTheRightKey() throws Exception {
		assertRefused(
				post("/i-legacy/prod?format=properties", "a=1\nb=" + TestFiles.legacyCiphertext("another key", SECRET)),
				422, "config.import.legacy-key");
		assertRefused(post("/i-legacy/prod?format=properties", "b={cipher}AQBt2RsaCiphertext=="), 422, "symmetric");
		assertThat(stored("i-legacy")).isEmpty();
		String ciphertext = TestFiles.legacyCiphertext(ServiceTest.LEGACY_KEY, SECRET);
		CipherValues withoutKey = new CipherValues(this.secrets, TestFiles.LIMITS);
		assertThatExceptionOfType(ApiException.class)
			.isThrownBy(() -> withoutKey.legacySecret(new EntryId("a", "b", "c"),
					new Property(ciphertext, ciphertext, Position.of(null))))
			.withMessageContaining("Set config.import.legacy-key to the Config Server's encrypt.key");
	}

	@ParameterizedTest
	@ValueSource(strings = { "properties", "yaml", "json" })
	void exportedSecretSurvivesAnImportIntoItsOwnEntryOnly(String format) throws Exception {
		String application = "i-export-" + format;
		String path = "/" + application + "/prod?format=" + format;
		post("/" + application + "/prod?format=yaml&secret=password", "password: " + SECRET);
		String file = this.http.get("/api/v1/export" + path).body();
		assertThat(file).contains("{cipher}{vr:test}").doesNotContain(SECRET);
		assertThat(changes(ok(post(path + "&replace=true", file)))).isEmpty();
		this.http.delete("/api/v1/configs/" + application + "/prod/password");
		ok(post(path, file));
		assertThat(revealed(application)).containsExactly(SECRET);
		assertRefused(post("/i-thief/prod?format=" + format, file), 422, "another entry");
		assertRefused(post("/i-thief/prod?format=properties", "a={cipher}{vr:test}AAAA"), 422, "was changed");
	}

	@Test
	void permissionsApplyToEachApplication() throws Exception {
		byte[] zip = TestFiles.zip("mine-prod.yml", "a: 1", "theirs-prod.yml", "a: 1");
		ok(post("", BodyPublishers.ofByteArray(zip)));
		logIn("editor:mine", "reader:theirs");
		assertThatExceptionOfType(AccessDeniedException.class).isThrownBy(() -> dryRun(zip))
			.withMessageContaining("editor:theirs");
		byte[] encrypted = TestFiles.zip("mine.properties",
				"a=" + TestFiles.legacyCiphertext(ServiceTest.LEGACY_KEY, SECRET));
		assertThatExceptionOfType(AccessDeniedException.class).isThrownBy(() -> dryRun(encrypted))
			.withMessageContaining("client:mine");
		logIn("operator:mine");
		assertThat(dryRun(encrypted).changes()).hasSize(1);
		byte[] exported = this.exports
			.exportDirectory(List.of("*"), new MockHttpServletRequest(), new MockHttpServletResponse())
			.getBody();
		assertThat(dryRun(Objects.requireNonNull(exported)).unchanged()).isEqualTo(1);
	}

	@Test
	void directoryOfHundredsOfFilesFitsIntoOneRevision() throws Exception {
		String file = IntStream.range(0, 20)
			.mapToObj("spring.datasource.hikari.setting%s=jdbc:postgresql://db/shop\n"::formatted)
			.collect(Collectors.joining());
		byte[] zip = TestFiles.zip(IntStream.range(0, 300)
			.boxed()
			.flatMap((i) -> Stream.of("many" + i + "-prod.properties", file))
			.toArray(String[]::new));
		assertThat(ok(post("?dryRun=true", BodyPublishers.ofByteArray(zip))).get("changes")).hasSize(6000);
	}

	@Test
	void importBeyondOneRevisionIsRefusedInTheDryRunAndWorksInParts() throws Exception {
		String file = "a=" + "x".repeat(600_000);
		BodyPublisher zip = BodyPublishers.ofByteArray(TestFiles.zip("big1.properties", file, "big2.properties", file));
		assertRefused(post("?dryRun=true", zip), 413, "vr.limits.command-size");
		assertThat(ok(post("?dryRun=true&only=big1", zip)).get("changes")).hasSize(1);
		String keys = IntStream.range(0, 20_000).mapToObj("k%s=\n"::formatted).collect(Collectors.joining());
		assertRefused(post("/i-big/prod?format=properties&dryRun=true&comment=" + "x".repeat(4000), keys), 413,
				"parameter 'only'");
	}

	@Test
	void hugeUploadReceivesItsRefusal() throws Exception {
		List<byte[]> megabytes = Collections.nCopies(100, new byte[1024 * 1024]);
		BodyPublisher chunked = BodyPublishers.ofByteArrays(megabytes);
		assertRefused(post("", chunked), 413, "config.import.max-size");
		assertRefused(post("/i-huge/prod?format=yaml", BodyPublishers.fromPublisher(chunked, 100 * 1024 * 1024)), 413,
				"config.import.max-size");
	}

	@Test
	void badRequestChangesNothing() throws Exception {
		assertRefused(post("/i-bad/prod?format=yaml&dryrun=true", "a: 1"), 400, "'dryrun' is unknown");
		assertRefused(post("/i-bad/prod?format=yaml&dryRun=perhaps", "a: 1"), 400, "true or false");
		assertRefused(post("/i-bad/prod?format=yaml&plan=", "a: 1"), 400, "'plan'");
		assertRefused(post("/i-bad/prod", "a: 1"), 400, "'format'");
		assertRefused(post("/i-bad/a,b?format=yaml", "a: 1"), 400, "not a valid name");
		assertRefused(post("/i-bad/prod?format=yaml&replace=true", ""), 400, "empty");
		assertRefused(post("/i-bad/prod?format=yaml", "a: 1", "Content-Type", "multipart/form-data; boundary=x"), 415,
				"--data-binary");
		assertRefused(post("", BodyPublishers.ofByteArray(TestFiles.zip("i-bad-prod.yml", "a: 1", "z.yml", "a: ["))),
				400, "'z.yml', line 1");
		assertThat(stored("i-bad")).isEmpty();
	}

	@Test
	void charsetOfTheRequestAppliesAndAStoredListIsReplaced() throws Exception {
		post("/i-list/prod?format=yaml", "hosts: [a, b]");
		JsonNode report = ok(
				post("/i-list/prod?format=properties", "hosts[0]=é", "Content-Type", "text/plain;charset=UTF-8"));
		assertThat(changes(report)).containsExactly("updated hosts[0] a>é", "deleted hosts[1] b>");
	}

	@Test
	void otherSpellingReplacesAStoredKeyAndStaysASecret() throws Exception {
		post("/i-spelling/prod?format=yaml&secret=api-key", "api-key: old");
		ok(post("/i-spelling/prod?format=yaml", "apiKey: " + SECRET));
		assertThat(stored("i-spelling")).containsOnlyKeys("apiKey");
		assertThat(revealed("i-spelling")).containsExactly(SECRET);
	}

	@Test
	void listWithASecretIsNotReplacedByAccident() throws Exception {
		post("/i-servers/prod?format=yaml&secret=*.password", "servers: [{host: a, password: b}]");
		assertRefused(post("/i-servers/prod?format=yaml", "servers: [{host: c}]"), 409, "servers[0].password");
		ok(post("/i-servers/prod?format=yaml&replace", "servers: [{host: c}]"));
		assertThat(stored("i-servers")).containsOnlyKeys("servers[0].host");
	}

	@Test
	void changeMustNotLeaveAGapInAList() throws Exception {
		post("/i-gap/prod?format=yaml", "{hosts: [a, b, c], errors: {404: a, 500: b}}");
		String path = "/api/v1/configs/i-gap/prod/";
		assertRefused(this.http.delete(path + "hosts%5B1%5D"), 409, "would lack the element [1]");
		assertRefused(this.http.delete(path + "hosts%5B0%5D"), 409, "would lack the element [0]");
		assertRefused(this.http.put(path + "hosts%5B4%5D", "e"), 409, "would lack the element [3]");
		this.http.delete(path + "hosts%5B2%5D");
		this.http.delete(path + "errors%5B404%5D");
		assertThat(stored("i-gap")).containsOnlyKeys("hosts[0]", "hosts[1]", "errors[500]");
	}

	@Test
	void profileMustNotOverrideOnlyALaterElementOfAList() throws Exception {
		post("/i-part/default?format=yaml", "{hosts: [a, b], errors: {404: a}}");
		String path = "/api/v1/configs/i-part/prod/";
		assertRefused(this.http.put(path + "hosts%5B1%5D", "c"), 409, "would lack the element [0]");
		this.http.put(path + "hosts%5B0%5D", "c");
		this.http.put(path + "errors%5B500%5D", "d");
		assertThat(stored("i-part")).containsOnlyKeys("hosts[0]", "errors[500]");
	}

	@Test
	void spellingThatIsKeptForAMapIsAsSecretAsItsValue() throws Exception {
		ok(post("/i-twin/prod?format=yaml&secret=keys.e-u", "keys.EU: old\n---\nkeys.e-u: " + SECRET));
		assertThat(stored("i-twin")).containsOnlyKeys("keys.EU", "keys.e-u");
		assertThat(stored("i-twin").toString()).doesNotContain(SECRET);
	}

	@Test
	void secretIsNotDeletedForAKeyThatDiffersInCase() throws Exception {
		post("/i-case/prod?format=yaml&secret=tokens.*", "tokens.EU: " + SECRET);
		assertRefused(post("/i-case/prod?format=yaml", "tokens.eu: other"), 409, "tokens.EU");
		assertThat(revealed("i-case")).containsExactly(SECRET);
	}

	@Test
	void secretPatternMatchesAnotherSpelling() throws Exception {
		ok(post("/i-pattern/prod?format=yaml&secret=*api-key", "db.api-key: old\n---\ndb.apiKey: " + SECRET));
		assertThat(revealed("i-pattern")).containsExactly(SECRET);
	}

	@Test
	void spellingThatAStoredPlaceholderNeedsIsNotReplaced() throws Exception {
		post("/i-needed/prod?format=yaml", "maxSize: 1\nlimit: ${maxSize}");
		assertRefused(post("/i-needed/prod?format=yaml", "max-size: 2"), 409, "placeholder");
		ok(post("/i-needed/prod?format=yaml", "max-size: 2\nlimit: ${max-size}"));
	}

	@Test
	void hugeYamlValueIsRefusedBeforeItIsParsed() throws Exception {
		assertRefused(post("/i-value/prod?format=yaml", "a: " + "x".repeat(7_000_000)), 413, "max-line-length");
	}

	@ParameterizedTest
	@ValueSource(strings = { "properties", "yaml", "json" })
	void orderOfTheFileSurvivesEditsAndAnExport(String format) throws Exception {
		String source = "/i-order-" + format + "/prod";
		ok(post(source + "?format=yaml", RULES));
		this.http.put("/api/v1/configs" + source + "/rules%5B%2Flogin%5D", "all");
		this.http.put("/api/v1/configs" + source + "/b", "1");
		this.http.put("/api/v1/configs" + source + "/rules.a", "1");
		String[] keys = { "rules[/login]", "rules[/admin/**]", "rules[/**]", "b", "rules.a" };
		assertThat(served(source)).containsExactly(keys);
		assertThat(this.http.get("/config-server/i-order-" + format + "-prod." + format).body())
			.containsSubsequence("/login", "/admin/**", "[/**]");
		ok(post(source + "2?format=" + format, this.http.get("/api/v1/export" + source + "?format=" + format).body()));
		assertThat(served(source + "2")).containsExactly(keys);
	}

	@Test
	void importMovesFewKeysAndARollbackMovesThemBack() throws Exception {
		post("/i-move/prod?format=yaml", "{d: 1, c: 1, gone: 1, b: 1, a: 1}");
		JsonNode report = ok(post("/i-move/prod?format=yaml&replace=true", "{a: 1, d: 1, new: 1, c: 1, b: 1}"));
		assertThat(served("/i-move/prod")).containsExactly("a", "d", "new", "c", "b");
		assertThat(changes(report)).containsExactly("updated a 1>1", "deleted gone 1>", "created new >1");
		assertThat(report.at("/warnings/0/message").asString()).contains("moves");
		ok(this.http.send("POST", "/api/v1/changes/" + report.get("revision") + "/rollback", null));
		assertThat(served("/i-move/prod")).containsExactly("d", "c", "gone", "b", "a");
	}

	@Test
	void rollbackOfAnEntryMovesItOnlyIfItWasDeleted() throws Exception {
		String rollback = "{'revision':%s}"
			.formatted(ok(post("/i-back/prod?format=yaml", "{c: 1, b: 1, a: 1}")).get("revision"));
		this.http.delete("/api/v1/configs/i-back/prod/b");
		this.http.postJson("/api/v1/configs/i-back/prod/b/rollback", rollback);
		assertThat(served("/i-back/prod")).containsExactly("c", "b", "a");
		post("/i-back/prod?format=yaml", "{a: 2, c: 1, b: 1}");
		this.http.postJson("/api/v1/configs/i-back/prod/a/rollback", rollback);
		assertThat(stored("i-back").values()).extracting(ConfigEntry::value).containsOnly("1");
		assertThat(served("/i-back/prod")).containsExactly("a", "c", "b");
	}

	@Test
	void keysThatTheFileLacksStayInPlace() throws Exception {
		post("/i-merge/prod?format=yaml", "{z: 1, y: 1, x: 1, any: 1}");
		JsonNode report = ok(post("/i-merge/prod?format=yaml", "{x: 1, new: 1, z: 1, last: 1}"));
		assertThat(served("/i-merge/prod")).containsExactly("x", "y", "new", "z", "any", "last");
		assertThat(report.get("unchanged").asInt()).isBetween(0, 1);
	}

	@Test
	void emptyExportIsImported() throws Exception {
		assertThat(changes(ok(post("?replace=true", export("i-nothing"))))).isEmpty();
	}

	@Test
	@Tag("thorough")
	void exportBeyondOneRevisionIsImportedInSeveral() throws Exception {
		List<String> keys = List.of("c", "b", "a");
		keys.forEach((key) -> this.http.put("/api/v1/configs/i-large/prod/" + key, key.repeat(400_000)));
		BodyPublisher zip = export("i-large");
		keys.forEach((key) -> this.http.delete("/api/v1/configs/i-large/prod/" + key));
		JsonNode dryRun = ok(post("?dryRun", zip));
		assertThat(dryRun.at("/warnings/0/message").asString()).contains("2 revisions");
		this.http.put("/api/v1/configs/i-large/prod/other", "1");
		assertRefused(post("?plan=" + dryRun.get("plan").asString(), zip), 412, "i-large/prod");
		willCallRealMethod().willThrow(new IllegalStateException("No quorum"))
			.willCallRealMethod()
			.given(this.operations)
			.executeForResult(any(ApplyChanges.class));
		assertRefused(post("?replace", zip), 500, "Only a part of the import was applied");
		assertThat(ok(post("?replace", zip)).get("changes")).hasSize(2);
		assertThat(served("/i-large/prod")).isEqualTo(keys);
		assertThat(stored("i-large").values()).allMatch((entry) -> entry.value().equals(entry.key().repeat(400_000)));
		assertThat(ok(post("?replace", zip)).get("revision").asLong()).isZero();
	}

	@Test
	void exportedReservedKeysAreImportedWithAWarning() throws Exception {
		List<String> keys = List.of("spring.profiles.active", "spring.config.activate.on-profile");
		keys.forEach((key) -> this.http.put("/api/v1/configs/i-reserved/prod/" + key, "dev"));
		JsonNode report = ok(post("?replace", export("i-reserved")));
		assertThat(changes(report)).isEmpty();
		assertThat(report.get("warnings").findValuesAsString("key")).isEqualTo(keys);
	}

	@Test
	void valueThatLeavesNoRoomForAnImportIsRefused() {
		assertRefused(this.http.put("/api/v1/configs/i-limit/prod/k", "x".repeat(1024 * 1024 - 1000)), 409,
				"vr.limits.command-size");
	}

	private BodyPublisher export(String application) throws Exception {
		URI uri = URI.create(this.url + "/api/v1/export?only=" + application);
		return BodyPublishers
			.ofByteArray(CLIENT.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofByteArray()).body());
	}

	/**
	 * Return the keys of a source in the order in which a Config client receives them.
	 */
	private List<String> served(String source) {
		return List
			.copyOf(ok(this.http.get("/config-server" + source)).at("/propertySources/0/source").propertyNames());
	}

	private static void logIn(String... authorities) {
		SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("ann", "", authorities));
	}

	private ImportReport dryRun(byte[] zip) {
		MockHttpServletRequest request = new MockHttpServletRequest();
		request.setContent(zip);
		return this.imports.importDirectory(List.of(), List.of("*"),
				new ImportOptions("true", null, null, null, null, null), null, request, new MockHttpServletResponse());
	}

	private Map<String, ConfigEntry> stored(String application) {
		return this.operations.query(new FindEntries(application, "prod"), ReadOptions.linearizable()).entries();
	}

	private List<String> revealed(String application) {
		return stored(application).values()
			.stream()
			.filter((entry) -> entry.content().secret())
			.map((entry) -> this.secrets.reveal(entry.id(), entry.content()))
			.toList();
	}

	private HttpResponse<String> post(String path, String file, String... headers) throws Exception {
		return post(path, BodyPublishers.ofString(file), headers);
	}

	/**
	 * Send a file with the content type that curl uses by default.
	 */
	private HttpResponse<String> post(String path, BodyPublisher body, String... headers) throws Exception {
		HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(this.url + ImportController.PATH + path))
			.header("Content-Type", "application/x-www-form-urlencoded")
			.POST(body);
		for (int i = 0; i < headers.length; i += 2) {
			request.setHeader(headers[i], headers[i + 1]);
		}
		return CLIENT.send(request.build(), BodyHandlers.ofString());
	}

	private static JsonNode ok(HttpResponse<String> response) {
		assertThat(response.statusCode()).as(response::body).isEqualTo(200);
		return Http.json(response);
	}

	private static void assertRefused(HttpResponse<String> response, int status, String detail) {
		assertThat(response.statusCode()).as(response::body).isEqualTo(status);
		assertThat(response.body()).contains(detail).doesNotContain(SECRET);
	}

	private static List<String> changes(JsonNode report) {
		return report.get("changes")
			.valueStream()
			.map((change) -> "%s %s %s>%s".formatted(change.get("type").asString(), change.get("key").asString(),
					change.get("previousValue").asString(""), change.get("value").asString("")))
			.toList();
	}

}
