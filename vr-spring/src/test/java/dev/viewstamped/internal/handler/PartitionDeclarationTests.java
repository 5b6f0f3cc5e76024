package dev.viewstamped.internal.handler;

import java.util.List;
import java.util.Map;

import dev.viewstamped.Command;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import dev.viewstamped.internal.spi.StartupException;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the startup errors of {@link PartitionDeclaration}.
 */
class PartitionDeclarationTests {

	@Test
	void typeThatIsNoKeyFailsTheStart() {
		assertRefused(new MapParameter(), "the @PartitionKey 'accounts' has the type java.util.Map",
				"Declare it as the key type");
		assertRefused(new ArrayParameter(), "the @PartitionKey 'accounts' has the type java.lang.String[]",
				"a collection of these");
		assertRefused(new WildcardComponent(), "the @PartitionKey 'accounts' has the type java.lang.Object");
	}

	@Test
	void annotationThatSendersCannotSeeFailsTheStart() {
		assertRefused(new OnCommand(), "its senders cannot see it", "Move the annotation to a component");
		assertRefused(new TransientField(), "the @PartitionKey 'account' is static or transient",
				"Remove the modifier");
	}

	@Test
	void unsupportedKeyTypeOfAMapFailsTheStart() {
		assertThatExceptionOfType(StartupException.class)
			.isThrownBy(
					() -> new ServiceReplica((state) -> state.partitionedMap("accounts", Object.class, String.class)))
			.withMessageContainingAll("accounts", "java.lang.Object");
	}

	private static void assertRefused(Object bean, String... message) {
		assertThatExceptionOfType(StartupException.class).isThrownBy(() -> new ServiceReplica((state) -> bean))
			.withMessageContaining(bean.getClass().getName())
			.withMessageContainingAll(message);
	}

	record Plain(String account) implements Command<Void> {
	}

	record Wildcard(@PartitionKey List<?> accounts) implements Command<Void> {
	}

	static class Unsent implements Command<Void> {

		@PartitionKey
		public transient String account = "";

	}

	static class MapParameter {

		@ReplicatedCommand("run")
		public void run(@PartitionKey Map<String, Long> accounts) {
		}

	}

	static class ArrayParameter {

		@ReplicatedCommand("run")
		public void run(@PartitionKey String[] accounts) {
		}

	}

	static class WildcardComponent {

		@ReplicatedCommand
		void run(Wildcard command) {
		}

	}

	static class OnCommand {

		@ReplicatedCommand
		void run(@PartitionKey Plain command) {
		}

	}

	static class TransientField {

		@ReplicatedCommand
		void run(Unsent command) {
		}

	}

}
