package dev.viewstamped.internal.protocol.replica.report;

import dev.viewstamped.GroupCondition.Code;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ConditionCodes}.
 */
class ConditionCodesTests {

	@Test
	void everyKindOfConditionHasCode() throws NoSuchMethodException {
		for (Class<?> kind : Condition.class.getPermittedSubclasses()) {
			if (kind.getMethod("code").isDefault()) {
				assertThat(ConditionCodes.of(kind)).isInstanceOf(Code.class);
			}
		}
	}

}
