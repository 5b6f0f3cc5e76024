package dev.viewstamped;

import java.util.UUID;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link ReadToken}.
 */
class ReadTokenTests {

	@Test
	void tokensOfOneGroupAreOrderedByPosition() {
		ReadToken early = new ReadToken(new UUID(1, 1), 0, 9);
		ReadToken late = new ReadToken(new UUID(1, 1), 1, 10);
		assertThat(late).isGreaterThan(early);
		assertThat(late.isAfter(early)).isTrue();
		assertThat(early.isAfter(late)).isFalse();
		assertThat(late.isAfter(late)).isFalse();
		assertThat(late.isAfter(new ReadToken(new UUID(2, 2), 0, 1))).isFalse();
	}

	@Test
	void parseReadsWhatEncodeWrote() {
		ReadToken token = new ReadToken(new UUID(-1, 7), 3, Long.MAX_VALUE);
		assertThat(ReadToken.parse(token.encode())).isEqualTo(token);
		assertThat(token.encode()).matches("[A-Za-z0-9_-]{44}");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "x", "not a token", "AAAA", "AgAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA",
			"Af________________________________________", "Af__________________________________________" })
	void parseOfInvalidTokenReportsValueAndRemedy(String text) {
		assertThatIllegalArgumentException().isThrownBy(() -> ReadToken.parse(text))
			.withMessage("'" + text + "' is not a valid read token. Pass the unmodified token from a CommandResult or "
					+ "QueryResult of this group");
	}

	@Test
	void negativeNumbersAreRefused() {
		assertThatIllegalArgumentException().isThrownBy(() -> new ReadToken(new UUID(1, 2), 0, -1))
			.withMessage("Epoch 0 and op-number -1 of a read token must not be negative");
	}

}
