package dev.viewstamped.internal.spring.config;

import java.util.List;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.port.Remedy;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link OperatorAdvice}.
 */
class OperatorAdviceTests {

	private final Configuration members = new Configuration(0, List.of(new Member(0, "a:1"), new Member(1, "b:1")));

	private final OperatorAdvice inMemory = new OperatorAdvice(false);

	private final OperatorAdvice durable = new OperatorAdvice(true);

	@Test
	void newcomerIsToldTheMembers() {
		assertThat(this.inMemory.on(Remedy.JOIN, this.members)).contains("vr.join=a:1,b:1 ");
	}

	@Test
	void restartDiscardsAStateOnlyInMemory() {
		assertThat(this.inMemory.on(Remedy.START_OVER, this.members)).startsWith("Restart this replica");
		assertThat(this.durable.on(Remedy.START_OVER, this.members)).contains("POST /actuator/vr/repair");
		assertThat(this.inMemory.on(Remedy.FORM_ANEW, this.members)).doesNotContain("directories");
		assertThat(this.durable.on(Remedy.FORM_ANEW, this.members)).contains("delete their data directories");
	}

}
