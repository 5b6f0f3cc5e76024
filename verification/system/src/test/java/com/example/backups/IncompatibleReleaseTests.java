package com.example.backups;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.UUID;

import dev.viewstamped.Command;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.test.VrBackupCheck;
import dev.viewstamped.test.VrBackupCheck.Report;
import dev.viewstamped.test.VrBackupCheck.UnreadableEntry;
import dev.viewstamped.test.VrTest;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link VrBackupCheck} with releases that cannot read the state of
 * {@link Orders}.
 */
class IncompatibleReleaseTests {

	private static final Path BACKUP = Path.of("src/test/resources/backups/orders-1.4.vrbackup");

	@Nested
	@VrTest(ChangedTypes.class)
	class WithChangedTypes {

		@Autowired
		private VrBackupCheck check;

		@Test
		void reportsMapKeyAndReasonOfValuesKeysTimersAndEvents() {
			Report report = this.check.inspect(BACKUP);
			assertThat(report.unreadableEntries()).isEqualTo(25 + 1 + 1 + 25 + 25);
			assertThat(report.checkedEntries()).isGreaterThanOrEqualTo(report.unreadableEntries());
			assertThat(report.undeclaredMaps()).isEmpty();
			assertThat(report.failures()).hasSize(20 + 1 + 1 + 20 + 20);
			assertThat(first(report, "orders").key()).isEqualTo("o1");
			assertThat(first(report, "orders").reason()).contains("cannot be read", "product");
			assertThat(first(report, "products").key()).startsWith("0x");
			assertThat(first(report, "last-product").key()).isEmpty();
			assertThat(first(report, "vr.timers").reason()).contains("'orders.archive' cannot be read");
			assertThat(first(report, "vr.outbox").reason()).contains("Placed cannot be read");
			assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> this.check.assertReadable(BACKUP))
				.withMessageContainingAll("'orders', key 'o1': ", "15 further entries");
		}

		@Test
		void refusesAFileThatIsNoBackup() {
			assertThatExceptionOfType(UncheckedIOException.class)
				.isThrownBy(() -> this.check.inspect(Path.of("pom.xml")))
				.withMessageContainingAll("pom.xml", "not a backup");
		}

	}

	@Nested
	@VrTest(properties = "vr.application.level=1", value = LaterForms.class)
	class WithoutAliasesAndMigrations {

		@Test
		void reportsWhatWouldBeLost(@Autowired VrBackupCheck check) {
			Report report = check.inspect(BACKUP);
			assertThat(first(report, "orders").reason()).contains("its migration 'to-cents' has not run");
			assertThat(first(report, "vr.timers").reason()).contains("Archive cannot be read", "@JsonAlias(\"id\")");
			assertThat(first(report, "vr.outbox").reason()).contains("Placed cannot be read", "@JsonAlias(\"id\")");
		}

	}

	@Nested
	@VrTest(NoHandlers.class)
	class WithoutTheService {

		@Test
		void reportsUndeclaredMapsAndMissingHandlersAndListeners(@Autowired VrBackupCheck check) {
			Report report = check.inspect(BACKUP);
			assertThat(report.undeclaredMaps()).containsExactly("last-product", "orders", "products");
			assertThat(first(report, "vr.timers").reason()).contains("No @ReplicatedCommand", "'orders.archive'");
			assertThat(first(report, "vr.outbox").reason()).contains("No @ReplicatedEventListener", "'orders.confirm'");
			assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> check.assertReadable(BACKUP, "products"))
				.withMessageContaining("'orders': No bean")
				.withMessageNotContaining("'products'");
		}

	}

	private static UnreadableEntry first(Report report, String map) {
		return report.failures().stream().filter((failure) -> failure.map().equals(map)).findFirst().orElseThrow();
	}

	static class NoHandlers {

	}

	static class LaterForms {

		LaterForms(ReplicatedState state) {
			state.map("orders", String.class, Placed.class).requireMigration("to-cents", 1);
		}

		@ReplicatedCommand("orders.archive")
		void archive(Archive command) {
		}

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "orders.confirm")
		void confirm(Placed event) {
		}

		record Archive(String order) implements Command<Void> {

		}

		record Placed(String order) {

		}

	}

	static class ChangedTypes {

		ChangedTypes(ReplicatedState state) {
			state.map("orders", String.class, Order.class);
			state.map("products", UUID.class, String.class);
			state.value("last-product", Integer.class, 0);
		}

		@ReplicatedCommand("orders.archive")
		void archive(Archive command) {
		}

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "orders.confirm")
		void confirm(Placed event) {
		}

		record Order(int product) {
		}

		record Archive(int id) implements Command<Void> {
		}

		record Placed(int id) {
		}

	}

}
