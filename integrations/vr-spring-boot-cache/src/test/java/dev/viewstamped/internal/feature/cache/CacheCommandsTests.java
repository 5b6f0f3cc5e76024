package dev.viewstamped.internal.feature.cache;

import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.cache.CacheCommands.Remove;
import dev.viewstamped.internal.feature.cache.CacheCommands.Removed;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link CacheCommands}.
 */
class CacheCommandsTests {

	@Test
	void clearContinuesInTheBackgroundIfItsThreadMayNotWait() {
		VrOperations operations = mock();
		given(operations.submit(any(Remove.class))).willReturn(new CompletableFuture<>());
		Remove first = Remove.all("prices", new UUID(1, 1));
		UUID next = new UUID(2, 2);
		assertThatExceptionOfType(CommandOutcomeUnknownException.class)
			.isThrownBy(() -> first.execute(operations, (batch) -> {
				if (batch.equals(first)) {
					return new Removed(true, next);
				}
				throw new CommandOutcomeUnknownException("The thread may not wait");
			}));
		then(operations).should().submit(new Remove("prices", next, true, first.invalidation()));
	}

}
