package dev.viewstamped.simulator.autopilot.fleet;

import java.util.List;
import java.util.stream.IntStream;

import dev.viewstamped.internal.node.Node;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.StartOptions;

/**
 * The settings of an instance without discovery.
 *
 * @param addresses the value of {@code vr.members}, or of {@code vr.join}
 * @param position its position in {@code vr.members}, or {@link Node#NO_MEMBER} if it
 * joins
 */
public record ListedSettings(List<String> addresses, int position) {

	public static ListedSettings member(List<String> members, String address) {
		return new ListedSettings(List.copyOf(members), members.indexOf(address));
	}

	public static ListedSettings single(String address) {
		return new ListedSettings(List.of(address), 0);
	}

	public static ListedSettings joining(List<String> seeds) {
		return new ListedSettings(List.copyOf(seeds), Node.NO_MEMBER);
	}

	boolean joins() {
		return this.position == Node.NO_MEMBER;
	}

	/** Replace the settings of discovery with these. */
	ReplicaOptions applyTo(ReplicaOptions options) {
		PolicySettings policy = PolicySettings.resolve(PolicySettings.Peers.LISTED, options.policy().durable(),
				options.policy().bootstrap(), null, null, false);
		List<Member> members = IntStream.range(0, this.addresses.size())
			.mapToObj((id) -> new Member(id, this.addresses.get(id)))
			.toList();
		return options.withAutopilot(null)
			.withPolicy(policy)
			.withStart(joins() ? options.start() : new StartOptions(this.position, options.start().processId(),
					new Configuration(0, members), policy.mayBootstrap()));
	}

}
