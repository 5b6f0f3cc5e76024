package dev.viewstamped.internal.protocol.client;

import java.util.Arrays;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.message.OperatorRequest;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupChange;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.GroupAncestry;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.model.Versions;

/**
 * Builds group locations and replies as replicas report them. The member with ID n is at
 * the host {@code hostn}.
 */
final class Groups {

	private Groups() {
	}

	static GroupLocation location(UUID groupId, long epoch, long view, int... memberIds) {
		return location(groupId, epoch, view, List.of(), memberIds);
	}

	static GroupLocation location(UUID groupId, long epoch, long view, List<Standby> standbys, int... memberIds) {
		List<Member> members = Arrays.stream(memberIds).mapToObj(Groups::member).toList();
		Membership membership = new Membership(new Configuration(epoch, members),
				members.stream().map((member) -> 0L).toList(), null, Viewstamp.ZERO, standbys, 50, epoch,
				Versions.FIRST, GroupAncestry.NONE);
		return new GroupLocation(groupId, membership, view);
	}

	static Member member(int memberId) {
		return new Member(memberId, "host" + memberId + ":9000");
	}

	static Reply reply(Request request, long epoch, long view) {
		return new Reply(ClientFixture.GROUP, request.client(), epoch, view, request.requestNumber(),
				new Viewstamp(epoch, view, 100), Reply.Outcome.EXECUTED, new byte[0]);
	}

	static OperatorReply reply(OperatorRequest request, OperatorReply.Outcome outcome) {
		return new OperatorReply(request.client(), request.number(), outcome, "said so", 7,
				new GroupChange(0, GroupChange.Phase.NONE, List.of(), null));
	}

}
