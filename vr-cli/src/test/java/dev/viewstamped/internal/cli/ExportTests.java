package dev.viewstamped.internal.cli;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

import dev.viewstamped.internal.feature.backup.BackupFiles;
import dev.viewstamped.internal.map.key.KeyCodec;
import dev.viewstamped.internal.map.key.KeySchema;
import dev.viewstamped.internal.protocol.model.Versions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the commands on unusual states, files and directories.
 */
class ExportTests {

	private static final KeyCodec<String> PARTITIONED = KeyCodec.partitioned(String.class);

	private final SampleGroup group = new SampleGroup().put("orders", "a", "1");

	private Path backup;

	private Path out;

	@BeforeEach
	void choosePaths(@TempDir Path directory) {
		this.backup = directory.resolve("shop.vrbackup");
		this.out = directory.resolve("out");
	}

	@Test
	void valueKeepsItsBytesExceptForLineBreaks() throws IOException {
		this.group.put("orders", "a", "{\"n\":1.10,\"e\":1E+400,\r\n\"s\":\"a\\nb\",\"@ignored\":{\"fax\":null}}");
		export().assertSuccess();
		assertThat(lines("orders")).containsExactly("""
				{"key":"a","value":{"n":1.10,"e":1E+400,  "s":"a\\nb","@ignored":{"fax":null}},"expiresAt":null}""");
	}

	@Test
	void entriesThatExpiredInAnIdleGroupAreLeftOut() throws IOException {
		KeyCodec<Integer> codec = new KeyCodec<>(Integer.class);
		List<String> expected = new ArrayList<>();
		for (int key = 0; key < 20_000; key++) {
			this.group.put("offers", codec, key, "0");
			Instant expiry = SampleGroup.TAKEN_AT.plusNanos(key % 3 - 1);
			boolean expires = key % 1000 < 500;
			if (expires) {
				this.group.expire("offers", codec.encode(key), expiry);
			}
			if (!expires || expiry.isAfter(SampleGroup.TAKEN_AT)) {
				expected.add("{\"key\":%s,\"value\":0,\"expiresAt\":%s}".formatted(key,
						expires ? "\"" + expiry + "\"" : "null"));
			}
		}
		export().assertSuccess();
		assertThat(lines("offers")).isEqualTo(expected);
		assertThat(files()).containsExactly("offers.jsonl", "orders.jsonl");
		assertThat(Run.of("maps", this.backup).out()).containsPattern("offers +Integer +" + expected.size());
	}

	@Test
	void onlyTheOwnerOfASlotSuppliesItsEntries() throws IOException {
		this.group.put("accounts", PARTITIONED, "moved", "\"left behind\"").owning("moved", false);
		this.group.put("accounts", PARTITIONED, "stays", "1");
		SampleGroup second = new SampleGroup().further().owning("moved", true);
		second.put("accounts", PARTITIONED, "moved", "2").put("accounts", PARTITIONED, "stays", "\"aborted move\"");
		Run.of("export", SampleGroup.combine(this.backup, this.group, second), "--to", this.out).assertSuccess();
		assertThat(lines("accounts")).containsExactly("{\"key\":\"stays\",\"value\":1,\"expiresAt\":null}",
				"{\"key\":\"moved\",\"value\":2,\"expiresAt\":null}");
	}

	@Test
	void slotWithoutExactlyOneOwnerIsRefused() throws IOException {
		SampleGroup.combine(this.backup, this.group, new SampleGroup().further().owning("a", true));
		assertFileRefused("not one consistent state");
		this.group.owning("a", false).writeTo(this.backup);
		assertFileRefused("not one consistent state");
	}

	@Test
	void mapWithoutRecordedKeyTypeIsRefusedByName() throws IOException {
		this.group.raw("tickets", new byte[] { 1 }, new byte[] { '1' });
		export().assertFailure("The map 'tickets' cannot be exported", "does not record the type", "--map");
		assertThat(this.out).doesNotExist();
		assertThat(Run.of("maps", this.backup).assertSuccess().out()).containsPattern("tickets +not recorded +1 +2");
		export("--map", "orders").assertSuccess();
		assertThat(files()).containsExactly("orders.jsonl");
	}

	@Test
	void keyTypeOfALaterReleaseIsRefused() throws IOException {
		this.group.record("orders", new KeySchema("Duration", "Duration", List.of(), List.of(List.of())));
		export().assertFailure("The map 'orders' cannot be exported", "'Duration' is unknown");
	}

	@Test
	void failureInALaterMapLeavesNoFile() throws IOException {
		this.group.put("tickets", "text", "1").record("tickets", new KeyCodec<>(Long.class).schema());
		export().assertFailure("The map 'tickets' cannot be exported", "does not have the recorded type");
		assertThat(this.out).isEmptyDirectory();
	}

	@Test
	void unknownAndLibraryMapsCannotBeChosen() throws IOException {
		this.group.put("vr.sessions", "a", "1");
		export("--map", "orders", "--map", "order").assertFailure("no map 'order'");
		export("--map", "vr.sessions").assertFailure("no map 'vr.sessions'");
		assertThat(this.out).doesNotExist();
	}

	@Test
	void eachNameGetsItsOwnFileInTheDirectory() throws IOException {
		List<String> names = List.of("../up", "/root", "a/b", "a\\b", "a_b", "..", "Orders", "nul.x", "-rf",
				"é".repeat(200), "x".repeat(200), "red\u001b[31m\n", "shop.orderLines");
		names.forEach((name) -> this.group.put(name, "a", "1"));
		Run run = export().assertSuccess();
		assertThat(files()).hasSize(names.size() + 1)
			.contains("a_b.jsonl", "shop.orderLines.jsonl")
			.doesNotContain("orders.jsonl", "nul.x.jsonl")
			.allMatch((file) -> file.matches("\\w[\\w.~-]{0,220}\\.jsonl"))
			.map((file) -> file.toLowerCase(Locale.ROOT))
			.doesNotHaveDuplicates();
		assertThat(run.out()).contains("red\\u001b[31m\\u000a").doesNotContain("\u001b");
	}

	@Test
	void existingFileIsKeptAndNothingIsWritten() throws IOException {
		this.group.put("accounts", "a", "1");
		Files.writeString(Files.createDirectory(this.out).resolve("orders.jsonl"), "mine");
		export().assertFailure("orders.jsonl already exists");
		assertThat(files()).containsExactly("orders.jsonl");
		assertThat(lines("orders")).containsExactly("mine");
	}

	@Test
	void targetThatIsNoDirectoryIsRefused() throws IOException {
		Files.writeString(this.out, "mine");
		export().assertFailure("Nothing was exported to " + this.out, "writable directory");
		assertThat(this.out).hasContent("mine");
	}

	@Test
	void missingForeignTruncatedAndDamagedFilesAreRefused() throws IOException {
		assertFileRefused("does not exist");
		byte[] bytes = Files.readAllBytes(this.group.writeTo(this.backup));
		Files.writeString(this.backup, "{\"status\":503}");
		assertFileRefused("not a backup");
		Files.write(this.backup, Arrays.copyOf(bytes, bytes.length - 1));
		assertFileRefused("incomplete");
		bytes[bytes.length - 5] ^= 1;
		Files.write(this.backup, bytes);
		assertFileRefused("does not match its checksum");
	}

	@Test
	void pageThatWasDamagedBeforeItWasWrittenIsRefused() throws IOException {
		byte[] bytes = Files.readAllBytes(this.group.writeTo(this.backup));
		int length = (int) BackupFiles.readHeader(this.backup).checkpointBytes();
		int end = bytes.length - Integer.BYTES;
		bytes[end - 1] ^= 1;
		CRC32C checksum = new CRC32C();
		checksum.update(bytes, end - length, length);
		Files.write(this.backup, ByteBuffer.wrap(bytes).putInt(end, (int) checksum.getValue()).array());
		assertFileRefused("a page does not match its digest");
	}

	@Test
	void laterProtocolOfAnyGroupIsRefused() throws IOException {
		SampleGroup.combine(this.backup, this.group,
				new SampleGroup().further().protocol(Versions.NEWEST_PROTOCOL + 1));
		assertFileRefused("requires protocol " + (Versions.NEWEST_PROTOCOL + 1));
	}

	@Test
	void terminalShowsProgress() throws IOException {
		this.group.put("orders", "b", "2").writeTo(this.backup);
		assertThat(Run.onTerminal("export", this.backup, "--to", this.out).err())
			.containsSubsequence("Verifying the backup", "0% of orders", "50% of orders")
			.endsWith(" \r");
	}

	@Test
	void usageIsExplained() {
		assertThat(Run.of("--help").assertSuccess().out()).contains("maps", "export");
		assertThat(Run.of("export", "--help").assertSuccess().out()).contains("--to", "--map");
		Run run = Run.of("export", this.backup);
		assertThat(run.err()).contains("Missing required option: '--to");
		assertThat(run.status()).isEqualTo(2);
	}

	@Test
	@Tag("thorough")
	void backupMayBeLargerThanTheHeap() throws Exception {
		KeyCodec<Integer> codec = new KeyCodec<>(Integer.class);
		for (int key = 0; key < 100_000; key++) {
			this.group.put("notes", codec, key, "1".repeat(800));
		}
		Process process = new ProcessBuilder(ProcessHandle.current().info().command().orElseThrow(), "-Xmx24m", "-cp",
				System.getProperty("java.class.path"), VrCommand.class.getName(), "export",
				this.group.writeTo(this.backup).toString(), "--to", this.out.toString())
			.redirectErrorStream(true)
			.start();
		assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
			.containsPattern("notes.jsonl +100000");
		assertThat(process.waitFor()).isZero();
	}

	private Run export(String... options) throws IOException {
		this.group.writeTo(this.backup);
		return Run.of(Stream.concat(Stream.of("export", this.backup, "--to", this.out), Stream.of(options)).toArray());
	}

	private void assertFileRefused(String reason) {
		Run.of("maps", this.backup).assertFailure(this.backup + ": ", reason);
		Run.of("export", this.backup, "--to", this.out).assertFailure(this.backup + ": ", reason);
		assertThat(this.out).doesNotExist();
	}

	private List<String> lines(String map) throws IOException {
		return Files.readAllLines(this.out.resolve(map + ".jsonl"));
	}

	private List<String> files() throws IOException {
		try (Stream<Path> files = Files.list(this.out)) {
			return files.map((file) -> file.getFileName().toString()).sorted().toList();
		}
	}

}
