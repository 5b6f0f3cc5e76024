package dev.viewstamped.sample.config.web;

import java.util.List;
import java.util.TreeMap;
import java.util.UUID;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.GroupMonitor;
import dev.viewstamped.GroupStatus;
import dev.viewstamped.QueryResult;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrOperations;
import dev.viewstamped.sample.config.store.ConfigListing;
import dev.viewstamped.sample.config.store.FindEntries;
import dev.viewstamped.sample.config.store.FullState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link HttpOperations}.
 */
@Tag("slow")
@Tag("thorough")
class HttpOperationsTests {

	private final VrOperations vr = mock(VrOperations.class);

	private final MockHttpServletResponse response = new MockHttpServletResponse();

	@Test
	void queryOfAnyReplicaIsStaleWithoutQuorum() {
		query(2);
		then(this.vr).should().queryForResult(any(), eq(ReadOptions.stale()));
		then(this.vr).shouldHaveNoMoreInteractions();
		assertThat(this.response.getHeader("VR-Consistency")).isEqualTo("stale");
	}

	@Test
	void queryOfAnyReplicaIsLinearizableWithQuorum() {
		query(1);
		then(this.vr).should().queryForResult(any(), eq(ReadOptions.linearizable()));
		then(this.vr).shouldHaveNoMoreInteractions();
		assertThat(this.response.getHeader("VR-Consistency")).isNull();
	}

	@Test
	void resultThatIsTooLargeIsRefusedWithTheFix() {
		given(this.vr.queryForResult(any(), any()))
			.willThrow(new CommandRejectedException("Too large", CommandRejectedException.Reason.TOO_LARGE));
		GroupMonitor node = monitor(1);
		HttpOperations operations = new HttpOperations(this.vr, new VrHeaders(node), node, new FullState());
		assertThatExceptionOfType(ApiException.class)
			.isThrownBy(() -> operations.queryWithStaleFallback(new FindEntries("a", "b"), new MockHttpServletRequest(),
					this.response))
			.withMessageContaining("/api/v1/search");
	}

	private void query(int quorumNeeded) {
		FindEntries query = new FindEntries("a", "b");
		given(this.vr.queryForResult(eq(query), any()))
			.willReturn(new QueryResult<>(new ConfigListing("a", "b", 0, new TreeMap<>()), 1, "token"));
		GroupMonitor node = monitor(quorumNeeded);
		new HttpOperations(this.vr, new VrHeaders(node), node, new FullState()).queryWithStaleFallback(query,
				new MockHttpServletRequest(), this.response);
	}

	private static GroupMonitor monitor(int quorumNeeded) {
		return VrHeadersTests.monitor(new GroupStatus.Replica(new UUID(1, 2), 1, GroupStatus.Role.PRIMARY, 7, null, 3,
				List.of(), quorumNeeded == 1));
	}

}
