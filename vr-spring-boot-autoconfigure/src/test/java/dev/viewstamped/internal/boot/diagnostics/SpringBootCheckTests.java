package dev.viewstamped.internal.boot.diagnostics;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

class SpringBootCheckTests {

	@Test
	void olderVersionIsRejectedWithBothVersionsInMessage() {
		assertThatIllegalStateException().isThrownBy(() -> SpringBootCheck.check("3.5.7"))
			.withMessageContainingAll("requires Spring Boot 4.2 or later", "uses 3.5.7");
		assertThatIllegalStateException().isThrownBy(() -> SpringBootCheck.check("4.1.3"));
		assertThatIllegalStateException().isThrownBy(() -> SpringBootCheck.check("4.0.0"));
		assertThatCode(() -> SpringBootCheck.check("4.2.0")).doesNotThrowAnyException();
		assertThatCode(() -> SpringBootCheck.check("4.3.0-SNAPSHOT")).doesNotThrowAnyException();
		assertThatCode(() -> SpringBootCheck.check("10.0.1")).doesNotThrowAnyException();
	}

}
