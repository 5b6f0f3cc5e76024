package dev.viewstamped.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

import dev.viewstamped.internal.feature.backup.BackupFiles;
import dev.viewstamped.internal.feature.event.EventExtension;
import dev.viewstamped.internal.feature.maintenance.Inventory;
import dev.viewstamped.internal.feature.timer.TimerExtension;
import dev.viewstamped.internal.feature.timer.Timers;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.map.EntryCheck;
import dev.viewstamped.internal.map.ExpiryTimes;
import dev.viewstamped.internal.map.StateView;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.StateMaps;

import org.springframework.util.Assert;

/**
 * Checks that the application under test can read every entry of a backup, typically one
 * that the previous release took. It is a bean in tests with {@link VrTest @VrTest} or
 * {@link EmbeddedVr @EmbeddedVr}.
 *
 * <pre class="code">
 * &#64;VrTest
 * class CompatibilityTests {
 *
 *     &#64;Test
 *     void readsThePreviousRelease(&#64;Autowired VrBackupCheck check) {
 *         check.assertReadable(Path.of("src/test/backups/1.4.vrbackup"));
 *     }
 *
 * }
 * </pre>
 *
 * The check deserializes the keys and values of maps, replicated values, the commands of
 * timers, and the events in the outbox, as the application would. It does not cover
 * expired entries, the attributes of HTTP sessions, or the remembered results of
 * idempotent calls. It runs no handler or listener, and does not change the state of the
 * group under test. This class is thread-safe.
 */
public final class VrBackupCheck {

	private static final int MAX_FAILURES_PER_MAP = 20;

	private final Supplier<ReplicaGroup> group;

	VrBackupCheck(Supplier<ReplicaGroup> group) {
		this.group = group;
	}

	/**
	 * Assert that every entry of a backup can be read, and that the application declares
	 * every map in it.
	 * @param file the backup
	 * @param abandonedMaps the names of maps and values that this release no longer
	 * declares on purpose
	 * @throws AssertionError if an entry cannot be read, an index function has changed,
	 * or another map is not declared. The message gives the map, the key and the reason
	 * @throws UncheckedIOException if the file is not a complete, undamaged backup
	 */
	public void assertReadable(Path file, String... abandonedMaps) {
		Report report = inspect(file);
		List<String> problems = new ArrayList<>();
		report.failures()
			.forEach((failure) -> problems
				.add("'%s', key '%s': %s".formatted(failure.map(), failure.key(), failure.reason())));
		if (report.unreadableEntries() > problems.size()) {
			problems.add("%s further entries".formatted(report.unreadableEntries() - problems.size()));
		}
		report.undeclaredMaps()
			.stream()
			.filter((map) -> !List.of(abandonedMaps).contains(map))
			.forEach((map) -> problems.add(
					("'%s': No bean of this test declares the map. If it was renamed, restore its name. Otherwise include its bean, or pass "
							+ "its name as an abandoned map")
						.formatted(map)));
		problems.addAll(report.changedIndexes());
		if (!problems.isEmpty()) {
			throw new AssertionError(
					"This release cannot read all of the backup " + file + ":\n- " + String.join("\n- ", problems));
		}
	}

	/**
	 * Read every entry of a backup, and report those that cannot be read. The whole state
	 * of one group at a time is loaded into the heap.
	 * @param file the backup
	 * @return the report
	 * @throws UncheckedIOException if the file is not a complete, undamaged backup
	 */
	public Report inspect(Path file) {
		Inspection inspection = new Inspection(this.group.get());
		try {
			int groups = BackupFiles.readHeader(file).groups();
			for (int number = 0; number < groups; number++) {
				inspection.read(BackupFiles.read(file, number));
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Cannot read " + file + ": " + ex.getMessage(), ex);
		}
		return new Report(inspection.entries, inspection.unreadable, inspection.failures,
				List.copyOf(inspection.undeclared), List.copyOf(inspection.changedIndexes));
	}

	/**
	 * The result of checking a backup.
	 *
	 * @param checkedEntries the number of entries that were checked, including those of
	 * the library's own maps
	 * @param unreadableEntries the number of entries that cannot be read
	 * @param failures the first 20 unreadable entries of each map in each group
	 * @param undeclaredMaps the names of the maps and values that the backup contains but
	 * the application does not declare. Their entries were not checked
	 * @param changedIndexes a message for each complete index whose function disagrees
	 * with what is stored
	 */
	public record Report(long checkedEntries, long unreadableEntries, List<UnreadableEntry> failures,
			List<String> undeclaredMaps, List<String> changedIndexes) {

		public Report {
			failures = List.copyOf(failures);
			undeclaredMaps = List.copyOf(undeclaredMaps);
			changedIndexes = List.copyOf(changedIndexes);
		}

	}

	/**
	 * An entry that cannot be read.
	 *
	 * @param map the name of the map or value. Timers and events are in maps whose names
	 * start with {@code vr.timer} and {@code vr.outbox}
	 * @param key the key as text, in hexadecimal if it cannot be read itself, or empty
	 * for a replicated value
	 * @param reason why the entry cannot be read
	 */
	public record UnreadableEntry(String map, String key, String reason) {
	}

	private static final class Inspection {

		private final ReplicaGroup member;

		private final Timers timers;

		private final EventExtension events;

		private final Set<String> undeclared = new LinkedHashSet<>();

		private final List<UnreadableEntry> failures = new ArrayList<>();

		private final Set<String> changedIndexes = new LinkedHashSet<>();

		private long entries;

		private long unreadable;

		Inspection(ReplicaGroup member) {
			this.member = member;
			this.timers = member.extension(TimerExtension.class).orElseThrow().timers();
			this.events = member.extension(EventExtension.class).orElseThrow();
		}

		void read(BackupFile backup) {
			StateMaps stored = new StateMaps();
			stored.restore(backup.checkpoint().snapshot());
			StateView state = new StateView(stored.forReads(), backup.header().timestampNanos(),
					backup.header().versions());
			this.member.maps().all().forEach((map) -> read(map, state));
			Inventory.of(state, this.member.maps()).undeclaredMaps().forEach((map) -> this.undeclared.add(map.name()));
		}

		private void read(TypedMap<?, ?> map, StateView state) {
			EntryCheck.ofAll(map, state).changedIndexes().forEach(this.changedIndexes::add);
			ExpiryTimes expiry = state.expiry(map);
			String keyProblem = map.keyProblem(state);
			long unreadableBefore = this.unreadable;
			for (Cursor cursor = state.tree(map.name()).cursor(null, null); cursor.next();) {
				if (expiry.isExpired(cursor.key())) {
					continue;
				}
				this.entries++;
				Object key = null;
				try {
					map.checkStoredForm(state);
					Assert.state(keyProblem == null, () -> String.valueOf(keyProblem));
					key = map.keyCodec().decode(cursor.key());
					Assert.state(map.keyCodec().finds(cursor.key()), EntryCheck.CHANGED_KEY);
					Object value = map.valueCodec().decode(cursor.value());
					this.timers.checkReadable(value);
					this.events.checkReadable(key, value);
				}
				catch (RuntimeException ex) {
					if (++this.unreadable - unreadableBefore <= MAX_FAILURES_PER_MAP) {
						this.failures.add(new UnreadableEntry(map.name(),
								(key != null) ? key.toString() : "0x" + HexFormat.of().formatHex(cursor.key()),
								String.valueOf(ex.getMessage())));
					}
				}
			}
		}

	}

}
