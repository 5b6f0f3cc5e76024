package com.example.backups;

import java.nio.file.Path;
import java.util.Locale;

import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.test.EmbeddedVrCluster;
import dev.viewstamped.test.VrBackupCheck;
import dev.viewstamped.test.VrTest;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;

import static dev.viewstamped.simulator.check.InvariantViolation.check;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests {@link VrBackupCheck} with releases that can decode every entry, but would hide
 * data.
 */
@Tag("thorough")
class ChangedModelCheckTests {

	private static Path backup;

	@BeforeAll
	static void takeBackup(@TempDir Path directory) {
		backup = directory.resolve("users.vrbackup");
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(FirstRelease.class).size(1).build()) {
			cluster.start();
			Users users = cluster.replica(0).getBean(Users.class);
			users.add(1, "ann@example.com");
			users.add(2, "Bob@example.com");
			cluster.takeBackup(0, backup);
		}
	}

	@Nested
	@VrTest(ChangedKey.class)
	class WithAnotherKeyType {

		@Test
		void fails(@Autowired VrBackupCheck check) {
			assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> check.assertReadable(backup))
				.withMessageContaining("declares its keys as String, but they were stored as Long");
		}

	}

	@Nested
	@VrTest(ChangedIndex.class)
	class WithAnotherIndexFunction {

		@Test
		void fails(@Autowired VrBackupCheck check) {
			assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> check.assertReadable(backup))
				.withMessageContainingAll("'mail' of 'users'", "1 of 2", "a new name");
		}

	}

	@Nested
	@VrTest(RenamedProperty.class)
	class WithARenamedProperty {

		@Test
		void fails(@Autowired VrBackupCheck check) {
			assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> check.assertReadable(backup))
				.withMessageContaining("@JsonAlias(\"mail\")");
		}

	}

	@EnableAutoConfiguration
	@Import(Users.class)
	static class FirstRelease {

	}

	static class Users {

		private final ReplicatedMap<Long, User> users;

		Users(ReplicatedState state) {
			this.users = state.map("users", Long.class, User.class);
			this.users.uniqueIndex("mail", String.class, User::mail);
		}

		@ReplicatedCommand("users.add")
		void add(long id, String mail) {
			this.users.put(id, new User(mail));
		}

	}

	static class ChangedKey {

		ChangedKey(ReplicatedState state) {
			state.map("users", String.class, User.class);
		}

	}

	static class ChangedIndex {

		ChangedIndex(ReplicatedState state) {
			state.map("users", Long.class, User.class)
				.uniqueIndex("mail", String.class, (user) -> user.mail().toLowerCase(Locale.ROOT));
		}

	}

	static class RenamedProperty {

		RenamedProperty(ReplicatedState state) {
			state.map("users", Long.class, RenamedUser.class);
		}

	}

	record User(String mail) {
	}

	record RenamedUser(String email) {
	}

}
