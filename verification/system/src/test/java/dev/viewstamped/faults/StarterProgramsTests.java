package dev.viewstamped.faults;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for {@link StarterPrograms}, which otherwise only the nightly runs use.
 */
@Tag("thorough")
class StarterProgramsTests {

	@Test
	void applicationStartsWithTheSelectedDependencies() {
		assertThatNoException().isThrownBy(() -> StarterPrograms.of(RegisterApplication.class, "256m"));
	}

}
