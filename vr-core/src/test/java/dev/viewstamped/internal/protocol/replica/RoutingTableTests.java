package dev.viewstamped.internal.protocol.replica;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import dev.viewstamped.internal.protocol.message.ConfirmViewOk;
import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.IncarnationResponse;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.StartView;
import dev.viewstamped.internal.protocol.message.StartViewChange;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.replica.RoutingTable.Route;
import dev.viewstamped.internal.protocol.replica.RoutingTable.Sender;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RoutingTable}.
 */
class RoutingTableTests {

	@Test
	void everyMessageTypeHasARow() {
		assertThat(RoutingTable.ROUTES.stream().<Class<?>>map(Route::type).distinct())
			.containsExactlyInAnyOrder(PeerMessage.class.getPermittedSubclasses());
	}

	@Test
	void noRowIsHiddenByEarlierRows() {
		Set<Route<?>> found = new HashSet<>();
		for (Class<?> type : PeerMessage.class.getPermittedSubclasses()) {
			for (Status status : Status.values()) {
				for (Sender sender : Sender.values()) {
					found.add(RoutingTable.find(type, status, sender));
				}
			}
		}
		assertThat(found).containsAll(RoutingTable.ROUTES);
	}

	@Test
	void crashVectorIsMergedBeforeTheHandlerRuns() {
		for (Route<?> route : RoutingTable.ROUTES) {
			boolean carriesVector = Arrays.stream(route.type().getRecordComponents())
				.map(RecordComponent::getType)
				.anyMatch(CrashVector.class::equals);
			// The handlers of these IncarnationResponse and StartView routes decide for
			// themselves whether to merge the crash vector, because the message may
			// concern another group or epoch
			boolean leftToHandler = (route.type() == IncarnationResponse.class
					&& route.statuses().contains(Status.RECOVERING))
					|| (route.type() == StartView.class && !route.senders().contains(Sender.MEMBER));
			if (route.handler() != null && !leftToHandler) {
				assertThat(route.crashVector() != null).as("%s", route).isEqualTo(carriesVector);
			}
		}
	}

	@Test
	void onlyActiveMembersCountTheVotesOfOtherMembers() {
		List<Class<?>> votes = List.of(StartViewChange.class, DoViewChange.class, ConfirmViewOk.class);
		assertThat(RoutingTable.ROUTES).filteredOn((route) -> votes.contains(route.type())).allSatisfy((route) -> {
			assertThat(route.senders()).containsExactly(Sender.MEMBER);
			assertThat(route.statuses()).allMatch(Status::hasLog);
		});
	}

}
