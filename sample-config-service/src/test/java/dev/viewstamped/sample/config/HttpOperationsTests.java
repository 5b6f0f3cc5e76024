package dev.viewstamped.sample.config;

import java.util.List;
import java.util.TreeMap;
import java.util.UUID;

import dev.viewstamped.QueryResult;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.io.runtime.NodeReport;
import dev.viewstamped.internal.io.runtime.VrNode;
import dev.viewstamped.internal.io.transport.TransportCounters;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.port.QuorumReport;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.port.ReplicaStatistics;
import dev.viewstamped.internal.protocol.replica.port.Role;
import dev.viewstamped.internal.protocol.replica.port.Status;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link HttpOperations}.
 */
@Tag("slow")
class HttpOperationsTests {

	private final VrOperations vr = mock(VrOperations.class);

	private final MockHttpServletResponse response = new MockHttpServletResponse();

	@Test
	void queryOfAnyCopyWaitsForNobodyWithoutQuorum() {
		query(2);
		then(this.vr).should().queryForResult(any(), eq(ReadOptions.stale()));
		then(this.vr).shouldHaveNoMoreInteractions();
		assertThat(this.response.getHeader("VR-Consistency")).isEqualTo("stale");
	}

	@Test
	void queryOfAnyCopyIsLinearizableWithQuorum() {
		query(1);
		then(this.vr).should().queryForResult(any(), eq(ReadOptions.linearizable()));
		then(this.vr).shouldHaveNoMoreInteractions();
		assertThat(this.response.getHeader("VR-Consistency")).isNull();
	}

	private void query(int quorumNeeded) {
		FindEntries query = new FindEntries("a", "b");
		given(this.vr.queryForResult(eq(query), any()))
			.willReturn(new QueryResult<>(new ConfigListing("a", "b", 0, new TreeMap<>()), 1, "token"));
		VrNode node = () -> report(quorumNeeded);
		new HttpOperations(this.vr, new VrHeaders(node), node).queryAnyCopy(query, new MockHttpServletRequest(),
				this.response);
	}

	/**
	 * What a node says of itself that hears nobody else.
	 */
	private static NodeReport report(int quorumNeeded) {
		Configuration configuration = new Configuration(3, List.of(new Member(1, "localhost:8080")));
		ReplicaReport replica = new ReplicaReport(new UUID(1, 2), 1, Role.PRIMARY, Status.NORMAL, 7, 1, 0, 0, 0,
				configuration, new QuorumReport(quorumNeeded, 1), null, List.of(), ReplicaStatistics.NONE, true);
		return new NodeReport("config", replica, 1, null, List.of(), new TransportCounters(0, 0, 0, 0), null);
	}

}
