package dev.viewstamped.internal.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import dev.viewstamped.internal.feature.backup.BackupFiles;
import dev.viewstamped.internal.map.key.KeyCodec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for exporting the backups of the {@link KeysApplication}.
 */
class ApplicationExportTests {

	private static final Path REFERENCE = Path.of("src/test/resources/format-1/keys.vrbackup");

	/** The name of each map, and the JSON of its one key. */
	private static final List<String> KEYS = """
			BigDecimal 19.90
			BigInteger -1180591620717411303424
			Boolean true
			Byte -1
			Colour "GRAY"
			Double -2.0E23
			Float 0.1
			Instant "1970-01-01T00:00:01.000000005Z"
			Integer 70000
			LocalDate "2020-01-02"
			LocalDateTime "2020-01-02T03:04:00"
			Long -9223372036854775808
			Short 300
			String "é\uD83D\uDE00\\n"
			Ticket {"seat":{"venue":"a","row":1,"price":null},"colour":"RED","fee":0.50}
			UUID "00000000-0000-0001-0000-000000000002"
			YearMonth "2020-01"
			""".lines().toList();

	@TempDir
	private Path directory;

	@Test
	void backupOfFormat1IsExported() throws IOException {
		assertExported(REFERENCE);
	}

	@Test
	@Tag("thorough")
	void backupOfThisReleaseIsExported() throws IOException {
		Path backup = this.directory.resolve("keys.vrbackup");
		KeysApplication.takeBackup(backup);
		assertExported(backup);
	}

	@Test
	@SuppressWarnings("unchecked")
	void eachKindOfKeyHasTheSameFormInAPartitionedMap() throws IOException {
		SampleGroup group = new SampleGroup();
		KeysApplication.KEYS.forEach((key) -> group.put(key.getClass().getSimpleName(),
				KeyCodec.partitioned((Class<Object>) key.getClass()), key, "\"v\""));
		export(group.writeTo(this.directory.resolve("keys.vrbackup")));
		assertEachKindOfKey();
	}

	@Test
	void mapsAreListed() {
		assertThat(Run.of("maps", REFERENCE).assertSuccess().out().lines()).map((line) -> line.replaceAll(" {2,}", "|"))
			.hasSize(1 + KEYS.size() + 5)
			.contains("MAP|KEY TYPE|ENTRIES|BYTES", "accounts|String|40|670", "offers|String|1|11",
					"tickets|Ticket(Seat(String venue, long row, Long price) seat, Colour colour, BigDecimal fee)|40|1470");
	}

	@Test
	@Tag("thorough")
	void queryOfTheManualRunsInDuckDb() throws IOException, SQLException {
		export(REFERENCE);
		String query = Pattern.compile("(?s)```sql\n(.*?)```")
			.matcher(Files.readString(Path.of("../docs/operations/backups.md")))
			.results()
			.findFirst()
			.orElseThrow()
			.group(1);
		List<String> rows = new ArrayList<>();
		try (Connection duckDb = DriverManager.getConnection("jdbc:duckdb:;autoinstall_known_extensions=false");
				Statement statement = duckDb.createStatement();
				ResultSet result = statement.executeQuery(query.replace("out/", this.directory + "/out/"))) {
			while (result.next()) {
				rows.add(result.getString(1) + " " + result.getLong(2) + " " + result.getBigDecimal(3));
			}
		}
		// As the manual warns, DuckDB rounds the amount of 18 digits
		assertThat(rows).containsExactly("ann 2 1234567890123476.70", "bob 1 5.00");
	}

	private void assertExported(Path backup) throws IOException {
		assertThat(BackupFiles.readHeader(backup).groups()).isEqualTo(2);
		export(backup);
		assertEachKindOfKey();
		assertThat(lines("count")).containsExactly("{\"key\":null,\"value\":3,\"expiresAt\":null}");
		assertThat(lines("offers"))
			.containsExactly("{\"key\":\"valid\",\"value\":\"AQr/\",\"expiresAt\":\"2100-01-02T00:00:00Z\"}");
		assertThat(lines("orders")).hasSize(3).element(1).asString().startsWith("""
				{"key":2,"value":{"customer":"ann","total":1234567890123456.78,"note":"two\\nlines\"""");
		assertThat(lines("accounts")).containsExactlyInAnyOrderElementsOf(
				forEachAccount("{\"key\":\"account%s\",\"value\":100,\"expiresAt\":null}"));
		assertThat(lines("tickets")).containsExactlyInAnyOrderElementsOf(forEachAccount("""
				{"key":{"seat":{"venue":"account%s","row":1,"price":2},"colour":"GRAY","fee":1},\
				"value":"v","expiresAt":"2100-01-02T00:00:00Z"}"""));
		assertThat(this.directory.resolve("out").toFile().list()).hasSize(KEYS.size() + 5);
	}

	private void assertEachKindOfKey() throws IOException {
		assertThat(KEYS).hasSameSizeAs(KeysApplication.KEYS);
		for (String row : KEYS) {
			String[] mapAndKey = row.split(" ");
			assertThat(lines(mapAndKey[0]))
				.containsExactly("{\"key\":" + mapAndKey[1] + ",\"value\":\"v\",\"expiresAt\":null}");
		}
	}

	private static List<String> forEachAccount(String line) {
		return IntStream.range(0, KeysApplication.ACCOUNTS).mapToObj(line::formatted).toList();
	}

	private void export(Path backup) {
		Run.of("export", backup, "--to", this.directory.resolve("out")).assertSuccess();
	}

	private List<String> lines(String map) throws IOException {
		return Files.readAllLines(this.directory.resolve("out").resolve(map + ".jsonl"));
	}

}
