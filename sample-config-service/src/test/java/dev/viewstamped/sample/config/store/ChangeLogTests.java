package dev.viewstamped.sample.config.store;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import dev.viewstamped.sample.config.store.ChangeLog.FindChanges;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

/**
 * Tests how {@link ChangeLog} detects gaps.
 */
class ChangeLogTests {

	private final ConfigStore store = mock();

	private final AuditLog audit = mock();

	private final ChangeLog log = new ChangeLog(this.store, this.audit);

	@Test
	void changeOfEarlierReleaseIsMissing() {
		given(this.store.knownSources())
			.willAnswer((call) -> Stream.of(new Source("old", "prod", 7), new Source("new", "prod", 9)));
		given(this.audit.get(9)).willReturn(new AuditRecord(9, Instant.EPOCH, null, "put", null, null, List.of()));
		assertThat(this.log.page(new FindChanges(6)).missingThrough()).isEqualTo(7);
		assertThat(this.log.page(new FindChanges(7)).missingThrough()).isZero();
	}

	@Test
	void onlyDiscardedChangesAreMissingAfterTheUpgrade() {
		given(this.audit.isCompleteAfter(6)).willReturn(true);
		given(this.audit.discardedThrough()).willReturn(8L);
		assertThat(this.log.page(new FindChanges(6)).missingThrough()).isEqualTo(8);
		then(this.store).shouldHaveNoInteractions();
	}

}
