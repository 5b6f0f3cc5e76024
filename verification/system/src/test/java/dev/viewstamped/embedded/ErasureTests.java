package dev.viewstamped.embedded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that removed data disappears from the directories of a quiet group.
 */
@Tag("slow")
@Tag("thorough")
@Timeout(180)
class ErasureTests {

	private static final String MARKER = "confidential-4711";

	private static final Duration TIMEOUT = Duration.ofSeconds(90);

	@TempDir
	private Path directory;

	@Test
	void textThatWasStoredPublishedAndReturnedIsInNoFile() throws IOException {
		try (EmbeddedVrCluster cluster = cluster()) {
			cluster.start();
			VrOperations operations = cluster.replica(cluster.backup()).getBean(VrOperations.class);
			operations.execute(new Write("kept", "other"));
			operations.execute(new Write("erased", MARKER));
			for (int member = 0; member < 3; member++) {
				Path own = this.directory.resolve("member-" + member);
				Awaitility.await().atMost(TIMEOUT).until(() -> !filesWithMarker(own).isEmpty());
			}
			int caller = cluster.backup();
			assertThat(cluster.replica(caller).getBean(VrOperations.class).execute(new Remove("erased")))
				.isEqualTo(MARKER);
			// The caller dies before it has acknowledged the result
			cluster.kill(caller);
			cluster.restart(caller);
			Awaitility.await()
				.atMost(TIMEOUT)
				.pollInterval(Duration.ofMillis(500))
				.ignoreException(NoSuchFileException.class)
				.untilAsserted(() -> assertThat(filesWithMarker(this.directory)).isEmpty());
		}
		assertThat(filesWithMarker(this.directory)).isEmpty();
		try (EmbeddedVrCluster cluster = cluster()) {
			cluster.start();
			ReplicatedMap<String, String> notes = cluster.replica(0).getBean(Notes.class).notes;
			assertThat(cluster.replica(0)
				.getBean(VrOperations.class)
				.read(ReadOptions.linearizable(), () -> notes.values().toList())).containsExactly("other");
		}
	}

	private EmbeddedVrCluster cluster() {
		return EmbeddedVrCluster.of(Application.class)
			.property("vr.storage.directory", this.directory.toString())
			.property("vr.storage.erase-within", "20s")
			.property("vr.timing.request-timeout", "5s")
			.timeout(TIMEOUT)
			.build();
	}

	private static List<Path> filesWithMarker(Path root) throws IOException {
		List<Path> found = new ArrayList<>();
		try (Stream<Path> files = Files.walk(root)) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(MARKER)) {
					found.add(file);
				}
			}
		}
		catch (UncheckedIOException ex) {
			throw ex.getCause();
		}
		return found;
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Notes.class)
	static class Application {

	}

	static class Notes {

		private final ReplicatedMap<String, String> notes;

		Notes(ReplicatedState state) {
			this.notes = state.map("notes", String.class, String.class);
		}

		@ReplicatedCommand
		void write(Write command, CommandContext context) {
			this.notes.put(command.key(), command.text());
			context.publish(new Written(command.text()));
		}

		@ReplicatedCommand
		@Nullable String remove(Remove command) {
			String text = this.notes.get(command.key());
			this.notes.remove(command.key());
			return text;
		}

	}

	record Write(String key, String text) implements Command<Void> {
	}

	record Remove(String key) implements Command<@Nullable String> {
	}

	record Written(String text) {
	}

}
