package dev.viewstamped.internal.partitioning.backup;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import dev.viewstamped.Command;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.PartitionedMap;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.backup.BackupBusyException;
import dev.viewstamped.internal.feature.backup.BackupDirectory;
import dev.viewstamped.internal.feature.backup.BackupExtension;
import dev.viewstamped.internal.feature.backup.BackupFiles;
import dev.viewstamped.internal.feature.backup.BackupSchedule;
import dev.viewstamped.internal.feature.backup.RestoreFile;
import dev.viewstamped.internal.feature.backup.ScheduledRuns;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.map.Ownership;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.partitioning.Partitioning;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.BackupHeader;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.runtime.HeapBudget;
import dev.viewstamped.internal.shard.model.ShardDescription;
import dev.viewstamped.internal.shard.model.ShardEntry;
import dev.viewstamped.internal.shard.routing.Topology;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.fail;

/**
 * Tests for backups of several groups. The tests share an application that has grown to
 * two groups during transfers, and the backups that were taken in the meantime.
 */
@Tag("slow")
@Timeout(300)
@TestMethodOrder(OrderAnnotation.class)
@Tag("thorough")
class CutTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final int ACCOUNTS = 40;

	private static final long BALANCE = 100;

	/** Makes each part longer than one chunk. */
	private static final int NOTES_LENGTH = 20_000;

	private static final List<String> NAMES = IntStream.range(0, ACCOUNTS).mapToObj((i) -> "account" + i).toList();

	private static final List<Path> backups = new ArrayList<>();

	@TempDir
	private static Path directory;

	private static EmbeddedVrCluster cluster;

	@BeforeAll
	static void growDuringTransfersAndBackups() throws Exception {
		cluster = builder().property("vr.backup.directory", directory.resolve("scheduled").toString()).build();
		cluster.start();
		NAMES.forEach((name) -> vr(cluster, 0).execute(new Open(name)));
		BackupSchedule schedule = Objects.requireNonNull(extension(0).schedule());
		Awaitility.await().pollDelay(Duration.ZERO).atMost(TIMEOUT).until(() -> !schedule.files().isEmpty());
		cluster.takeBackup(0, directory.resolve("alone"));
		AtomicBoolean running = new AtomicBoolean(true);
		ExecutorService threads = Executors.newCachedThreadPool();
		try {
			CompletableFuture<?> growth = CompletableFuture.runAsync(() -> {
				cluster.addGroup();
				cluster.awaitBalanced();
			}, threads);
			Awaitility.await()
				.pollInterval(Duration.ofMillis(2))
				.atMost(TIMEOUT)
				.until(() -> Partitioning.of(member(0)).topology().groups().size() == 2);
			List<Future<?>> callers = IntStream.range(0, 3)
				.<Future<?>>mapToObj((seed) -> threads.submit(() -> transfer(new Random(seed), running)))
				.toList();
			while (!growth.isDone() || backups.size() < 2) {
				takeBackupAndAwaitMove(growth);
			}
			growth.get();
			running.set(false);
			for (Future<?> caller : callers) {
				caller.get();
			}
		}
		finally {
			running.set(false);
			threads.shutdown();
		}
	}

	private static void transfer(Random random, AtomicBoolean running) {
		while (running.get()) {
			vr(cluster, 0)
				.execute(new Transfer(NAMES.get(random.nextInt(ACCOUNTS)), NAMES.get(random.nextInt(ACCOUNTS))));
		}
	}

	/**
	 * A pause aborts the move that is in progress, so backups without a break could
	 * prevent any from finishing.
	 */
	private static void takeBackupAndAwaitMove(Future<?> growth) {
		Path file = directory.resolve("backup" + backups.size());
		Awaitility.await()
			.pollDelay(Duration.ZERO)
			.pollInterval(Duration.ofMillis(2))
			.atMost(TIMEOUT)
			.ignoreException(BackupBusyException.class)
			.untilAsserted(() -> cluster.takeBackup(0, file));
		backups.add(file);
		int slots = describe(0).slots();
		Awaitility.await()
			.pollInterval(Duration.ofMillis(2))
			.atMost(TIMEOUT)
			.until(() -> growth.isDone() || describe(0).slots() < slots);
	}

	@AfterAll
	static void close() {
		cluster.close();
	}

	@Test
	void everyBackupHasTheWholeTotalAndEachSlotOnce() throws IOException {
		for (Path file : backups) {
			BitSet slots = new BitSet();
			long total = 0;
			for (int number = 0; number < 2; number++) {
				Snapshot state = BackupFiles.read(file, number).checkpoint().snapshot();
				Ownership ownership = Ownership.in(state::map);
				assertThat(ownership.owned().intersects(slots)).isFalse();
				slots.or(ownership.owned());
				for (Cursor cursor = state.map("accounts").cursor(null, null); cursor.next();) {
					if (ownership.owns(Partition.slotOf(cursor.key()))) {
						total += JsonMapper.shared().readValue(cursor.value(), Account.class).balance();
					}
				}
			}
			assertThat(slots.cardinality()).isEqualTo(Partition.SLOTS);
			assertThat(total).isEqualTo(ACCOUNTS * BALANCE);
		}
	}

	@Test
	void groupsAreRestoredFromOneCutOnlyAndFinishTheirMoves() throws IOException {
		Path halfway = backups.get((backups.size() - 1) / 2);
		assertThat(Ownership.in(BackupFiles.read(halfway, 1).checkpoint().snapshot()::map).owned().cardinality())
			.as("slots that have moved")
			.isBetween(1, Partition.SLOTS / 2 - 100);
		Path file = Files.copy(halfway, directory.resolve("restore"));
		try (EmbeddedVrCluster restored = builder().property("vr.restore.from", file.toString()).build()) {
			restored.start();
			Files.copy(backups.get(0), file, StandardCopyOption.REPLACE_EXISTING);
			CompletableFuture<?> added = CompletableFuture.runAsync(restored::addGroup);
			Awaitility.await()
				.atMost(TIMEOUT)
				.ignoreExceptions()
				.untilAsserted(() -> assertThat(String.valueOf(restored.group(1).status(0).condition()))
					.contains("Restore all groups from the same backup"));
			restored.group(1).stop(0);
			Files.copy(halfway, file, StandardCopyOption.REPLACE_EXISTING);
			restored.group(1).restart(0);
			added.join();
			restored.awaitBalanced();
			NAMES.forEach((name) -> vr(restored, 1).execute(new Transfer(NAMES.get(0), name)));
			assertThat(vr(restored, 1).query(new Total(NAMES))).isEqualTo(ACCOUNTS * BALANCE);
			assertThat(vr(restored, 0).queryAll(new Count()).stream().mapToLong(Long::longValue).sum())
				.isEqualTo(ACCOUNTS);
			restored.takeBackup(0, file);
		}
	}

	@Test
	void groupThatTheBackupLacksIsRefused() {
		assertThatIOException().isThrownBy(restoreFile(directory.resolve("alone"), 1)::read)
			.withMessageContaining("has no group 1. It was taken when the application had only group 0");
		assertThatIOException().isThrownBy(restoreFile(backups.get(0), 2)::readHeader)
			.withMessageContaining("has no group 2. It was taken when the application had the groups 0 to 1");
	}

	@Test
	void noGroupIsRestoredIfThePartOfAnotherIsDamagedOrMissing() throws IOException {
		byte[] bytes = Files.readAllBytes(backups.get(0));
		Path file = Files.write(directory.resolve("damaged"), Arrays.copyOf(bytes, 1000));
		assertThatIOException().isThrownBy(restoreFile(file, 0)::read).withMessageContaining("is incomplete");
		assertThatIOException().isThrownBy(restoreFile(file, 1)::read).withMessageContaining("is incomplete");
		bytes[bytes.length - 10]++;
		Files.write(file, bytes);
		assertThatIOException().isThrownBy(restoreFile(file, 0)::read).withMessageContaining("is damaged");
	}

	private static RestoreFile restoreFile(Path file, int number) {
		return new RestoreFile(file, number, new Versions(Versions.NEWEST_PROTOCOL, 0), new HeapBudget(1 << 30), false);
	}

	@Test
	void anyGroupSendsAllGroupsButNoStaleBackup() throws Exception {
		HttpResponse<byte[]> response = post("");
		assertThat(response.statusCode()).isEqualTo(200);
		assertThat(BackupFile.verify(new ByteArrayInputStream(response.body())).groups()).isEqualTo(2);
		HttpResponse<byte[]> stale = post("?consistency=stale");
		assertThat(stale.statusCode()).isEqualTo(409);
		assertThat(stale.body()).asString().contains("could not be restored");
	}

	private static HttpResponse<byte[]> post(String query) throws Exception {
		return HttpClient.newHttpClient()
			.send(HttpRequest.newBuilder(URI.create(cluster.group(1).baseUrl(0) + "/actuator/vr/backup" + query))
				.POST(HttpRequest.BodyPublishers.noBody())
				.build(), HttpResponse.BodyHandlers.ofByteArray());
	}

	@Test
	void groupZeroSchedulesTheBackupsOfAllGroups() throws IOException {
		assertThat(extension(1).schedule()).isNull();
		BackupDirectory cuts = new BackupDirectory(directory.resolve("cuts"), "bank");
		assertThat(ScheduledRuns.runTwice(cuts, extension(0).backups(), cluster.status(0))).map(BackupHeader::groups)
			.containsExactly(2);
	}

	@Test
	void secondBackupIsRefusedWhileThePartsAreRead() throws IOException {
		extension(0).backups().take(false, (header, content) -> {

			assertThatExceptionOfType(BackupBusyException.class)
				.isThrownBy(() -> cluster.group(1).takeBackup(0, directory.resolve("second")))
				.withMessageContaining("Another replica is taking a backup");
			assertThat(describe(0).pausedFor()).isNull();
			assertThat(describe(1).pausedFor()).isNull();

		});
	}

	@Test
	void abandonedPauseEndsByItselfAndItsBackupFails() {
		Partitioning partitioning = Partitioning.of(member(0));
		AtomicInteger requests = new AtomicInteger();
		// After two reservations and the first pause
		Runnable freeze = () -> {
			if (requests.incrementAndGet() == 4) {
				Awaitility.await().atMost(TIMEOUT).until(() -> describe(0).pausedFor() == null);
			}
		};
		Cut cut = new Cut(partitioning.admin(), partitioning.topology().groups(), Duration.ofMillis(50),
				member(0).time(), freeze);
		assertThatExceptionOfType(ReplicaUnavailableException.class)
			.isThrownBy(() -> cut.take((header, content) -> fail("A file was written")))
			.withMessageContaining("pause of group 0 has ended by itself");
		assertThat(vr(cluster, 0).query(new Total(NAMES))).isEqualTo(ACCOUNTS * BALANCE);
	}

	@Test
	void backupFailsIfAPauseEndsBetweenTheCaptures() {
		Partitioning partitioning = Partitioning.of(member(0));
		List<ShardEntry> groups = partitioning.topology().groups();
		AtomicBoolean ended = new AtomicBoolean();
		Runnable endFirstPause = () -> {
			UUID id = describe(1).pausedFor();
			// Group 1 starts to export only after group 0 has captured its state
			if (id != null && !ended.get() && isExporting(groups.get(1), id)) {
				ended.set(partitioning.admin().resume(groups.get(0), id).join());
			}
		};
		Cut cut = new Cut(partitioning.admin(), groups, TIMEOUT, member(0).time(), endFirstPause);
		assertThatExceptionOfType(ReplicaUnavailableException.class)
			.isThrownBy(() -> cut.take((header, content) -> fail("A file was written")))
			.withMessageContaining("group 0 cannot supply its part: its pause may have ended");
	}

	private static boolean isExporting(ShardEntry group, UUID cut) {
		return new PartQueries(Partitioning.of(member(0)).admin(), cut).read(group, 0, 0)
			.handle((bytes, failure) -> failure == null)
			.join();
	}

	@Test
	@Order(Integer.MAX_VALUE)
	void backupFailsIfAGroupStopsWhileItsPartIsRead() {
		assertThatExceptionOfType(ReplicaUnavailableException.class)
			.isThrownBy(() -> extension(0).backups().take(false, (header, content) -> {
				extension(1).stop();
				content.writeTo(OutputStream.nullOutputStream());
			}))
			.withMessageContaining("group 1 cannot supply its part");
	}

	private static EmbeddedVrCluster.Builder builder() {
		return EmbeddedVrCluster.of(Application.class)
			.size(1)
			.properties(Map.of("vr.group", "bank", "vr.timing.request-timeout", TIMEOUT,
					"management.endpoints.web.exposure.include", "vr", "management.endpoint.vr.access", "unrestricted"))
			.timeout(TIMEOUT);
	}

	private static VrOperations vr(EmbeddedVrCluster groups, int number) {
		return groups.group(number).replica(0).getBean(VrOperations.class);
	}

	private static ReplicaGroup member(int number) {
		return cluster.group(number).replica(0).getBean(ReplicaGroup.class);
	}

	private static BackupExtension extension(int number) {
		return member(number).extension(BackupExtension.class).orElseThrow();
	}

	private static ShardDescription describe(int number) {
		Topology topology = Partitioning.of(member(0)).topology();
		return topology.describe(topology.groups().get(number)).join();
	}

	record Account(long balance, String notes) {

	}

	record Open(@PartitionKey String name) implements Command<Void> {

	}

	record Transfer(@PartitionKey String from, @PartitionKey String to) implements Command<Void> {

	}

	record Total(@PartitionKey List<String> names) implements Query<Long> {

	}

	record Count() implements Query<Long> {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Bank.class)
	static class Application {

	}

	static class Bank {

		private final PartitionedMap<String, Account> accounts;

		Bank(ReplicatedState state) {
			this.accounts = state.partitionedMap("accounts", String.class, Account.class);
		}

		@ReplicatedCommand
		void open(Open command) {
			this.accounts.put(command.name(), new Account(BALANCE, "x".repeat(NOTES_LENGTH)));
		}

		@ReplicatedCommand
		void transfer(Transfer command) {
			add(command.from(), -1);
			add(command.to(), 1);
		}

		@ReplicatedQuery
		Long total(Total query) {
			return query.names().stream().mapToLong((name) -> account(name).balance()).sum();
		}

		@ReplicatedQuery
		Long count(Count query) {
			return this.accounts.size();
		}

		private void add(String name, long amount) {
			Account account = account(name);
			this.accounts.put(name, new Account(account.balance() + amount, account.notes()));
		}

		private Account account(String name) {
			return Objects.requireNonNull(this.accounts.get(name));
		}

	}

}
