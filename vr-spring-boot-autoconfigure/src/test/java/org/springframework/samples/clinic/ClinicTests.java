package org.springframework.samples.clinic;

import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.internal.group.ReplicaGroup;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Lazy;
import org.springframework.util.CustomizableThreadCreator;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for an application whose packages are below those of Spring, as PetClinic's are.
 */
class ClinicTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class));

	@Test
	void handlersAndLazyMapsAreFound() {
		this.runner.withUserConfiguration(Owners.class, Pets.class).run((context) -> {
			assertThat(context.getBean(Owners.class).thread()).startsWith("vr-");
			assertThat(context.getBean(ReplicaGroup.class).maps().find("pets")).isNotNull();
		});
	}

	@Test
	void stateInAFieldFailsTheStart() {
		this.runner.withUserConfiguration(Visits.class)
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("its field 'count'"));
	}

	/** The fields that it inherits from Spring are not its state. */
	static class Owners extends CustomizableThreadCreator {

		private static final long serialVersionUID = 1;

		@ReplicatedCommand("owners.thread")
		String thread() {
			return Thread.currentThread().getName();
		}

	}

	@Lazy
	static class Pets {

		Pets(ReplicatedState state) {
			state.map("pets", String.class, String.class);
		}

	}

	static class Visits {

		private int count;

		@ReplicatedCommand("visits.add")
		int add() {
			return ++this.count;
		}

	}

}
