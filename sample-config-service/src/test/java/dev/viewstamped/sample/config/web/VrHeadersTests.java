package dev.viewstamped.sample.config.web;

import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

import dev.viewstamped.CommandResult;
import dev.viewstamped.GroupEvent;
import dev.viewstamped.GroupMonitor;
import dev.viewstamped.GroupStatus;
import dev.viewstamped.QueryResult;
import dev.viewstamped.ReadToken;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.GroupStatus.Replica;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

import static org.assertj.core.api.Assertions.assertThat;

class VrHeadersTests {

	private static final UUID GROUP = new UUID(1, 2);

	private final MockHttpServletRequest request = new MockHttpServletRequest();

	private final MockHttpServletResponse response = new MockHttpServletResponse();

	@Test
	void firstResponseHasInitialToken() {
		headers(GROUP).writeInitial(this.request, this.response);
		assertThat(this.response.getHeader("VR-Member")).isEqualTo("1");
		assertThat(this.response.getHeader("VR-View")).isEqualTo("7");
		assertThat(this.response.getHeader("VR-Epoch")).isEqualTo("3");
		assertThat(this.response.getHeader("VR-Token")).isEqualTo(token(GROUP, 0));
	}

	@Test
	void replicaWithoutGroupReturnsEmptyTokenThatAnyOtherReplaces() {
		headers(null).writeInitial(this.request, this.response);
		String nothing = ReadToken.NOTHING_SEEN.encode();
		assertThat(this.response.getHeader("VR-Member")).isEqualTo("1");
		assertThat(this.response.getHeader("VR-Token")).isEqualTo(nothing);
		this.request.addHeader("VR-Token", nothing);
		respond(token(GROUP, 0));
		assertThat(this.response.getHeader("VR-Token")).isEqualTo(token(GROUP, 0));
	}

	@Test
	void applicationWithoutReplicaHasTokenButNoMember() {

		new VrHeaders(monitor(null)).writeInitial(this.request, this.response);
		assertThat(this.response.getHeader("VR-Token")).isEqualTo(ReadToken.NOTHING_SEEN.encode());
		assertThat(this.response.getHeaderNames()).containsExactly("VR-Token");
	}

	@Test
	void staleReadPreservesNewerCallerToken() {
		this.request.addHeader("VR-Token", token(GROUP, 9));
		respond(token(GROUP, 5));
		assertThat(this.response.getHeader("VR-Token")).isEqualTo(token(GROUP, 9));
		respond(token(GROUP, 10));
		assertThat(this.response.getHeader("VR-Token")).isEqualTo(token(GROUP, 10));
	}

	@Test
	void foreignOrInvalidTokenIsReplaced() {
		this.request.addHeader("VR-Token", token(new UUID(3, 4), 9));
		respond(token(GROUP, 5));
		assertThat(this.response.getHeader("VR-Token")).isEqualTo(token(GROUP, 5));
		this.request.removeHeader("VR-Token");
		this.request.addHeader("VR-Token", "nonsense");
		respond(token(GROUP, 5));
		assertThat(this.response.getHeader("VR-Token")).isEqualTo(token(GROUP, 5));
	}

	@Test
	void writeHasItsOpNumber() {
		headers(GROUP).writeCommandResult(new CommandResult<>("a", new Viewstamp(3, 7, 12), token(GROUP, 12)),
				this.response);
		assertThat(this.response.getHeader("VR-Op")).isEqualTo("12");
		assertThat(this.response.getHeader("VR-Token")).isEqualTo(token(GROUP, 12));
	}

	private void respond(String token) {
		VrHeaders headers = headers(GROUP);
		headers.writeInitial(this.request, this.response);
		headers.writeQueryResult(new QueryResult<>("a", 0, token), this.request, this.response);
	}

	private static VrHeaders headers(@Nullable UUID groupId) {
		return new VrHeaders(
				monitor(new GroupStatus.Replica(groupId, 1, GroupStatus.Role.PRIMARY, 7, null, 3, List.of(), true)));
	}

	static GroupMonitor monitor(@Nullable Replica replica) {
		GroupStatus status = new GroupStatus("config", true, null, replica);
		return new GroupMonitor() {

			@Override
			public GroupStatus status() {
				return status;
			}

			@Override
			public void addListener(Consumer<GroupEvent> listener) {
				// The status never changes
			}

			@Override
			public void removeListener(Consumer<GroupEvent> listener) {
			}

		};
	}

	private static String token(UUID groupId, long opNumber) {
		return new ReadToken(groupId, 3, opNumber).encode();
	}

}
