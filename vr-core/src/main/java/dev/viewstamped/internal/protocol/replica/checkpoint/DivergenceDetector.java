package dev.viewstamped.internal.protocol.replica.checkpoint;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.Digest;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import org.jspecify.annotations.Nullable;

/**
 * Detects diverged replicas by comparing the digests of their checkpoints. Entries carry
 * their changes as bytes, so the same entries produce the same bytes on every member. A
 * difference therefore indicates a fault in memory, on disk or in this library. A replica
 * stops if its state differs from one that a quorum shares. Without such a quorum, it is
 * impossible to know which replica is wrong.
 */
final class DivergenceDetector {

	/**
	 * Checkpoints to remember per member: enough for a slow member to catch up.
	 */
	private static final int HISTORY_SIZE = 64;

	private final ReplicaState state;

	/** The most recent checkpoints of each member, including this one. */
	private final Map<Integer, Deque<CheckpointId>> checkpoints = new HashMap<>();

	private long count;

	DivergenceDetector(ReplicaState state) {
		this.state = state;
	}

	/**
	 * Return how often another member's state was found to differ.
	 */
	long count() {
		return this.count;
	}

	/**
	 * Record a checkpoint that this replica has taken or installed.
	 */
	void onCheckpoint(CheckpointId own) {
		remember(this.state.self(), own);
		for (Member member : this.state.configuration().members()) {
			countIfDifferent(own, find(member.memberId(), own.viewstamp()));
		}
		compare(own);
	}

	/**
	 * Record a checkpoint that another member has taken.
	 */
	void onCheckpoint(int memberId, CheckpointId theirs) {
		if (theirs.equals(find(memberId, theirs.viewstamp()))) {
			return;
		}
		remember(memberId, theirs);
		CheckpointId own = find(this.state.self(), theirs.viewstamp());
		if (own != null) {
			countIfDifferent(own, theirs);
			compare(own);
		}
	}

	private void countIfDifferent(CheckpointId own, @Nullable CheckpointId theirs) {
		if (theirs != null && !theirs.equals(own)) {
			this.count++;
		}
	}

	private void compare(CheckpointId own) {
		Map<Digest, List<Integer>> others = new HashMap<>();
		for (Member member : this.state.configuration().members()) {
			CheckpointId theirs = find(member.memberId(), own.viewstamp());
			if (theirs != null && !theirs.equals(own)) {
				others.computeIfAbsent(theirs.digest(), (_) -> new ArrayList<>()).add(member.memberId());
			}
		}
		others.forEach((digest, members) -> {
			if (members.size() >= this.state.quorums().majority()) {
				stop(own, digest, members);
			}
		});
	}

	private void stop(CheckpointId own, Digest digest, List<Integer> members) {
		this.state.stop(new Condition.DigestMismatch(own, digest, members));
	}

	private void remember(int memberId, CheckpointId id) {
		this.checkpoints.keySet().removeIf(this.state.knownMembership()::hasDeparted);
		Deque<CheckpointId> latest = this.checkpoints.computeIfAbsent(memberId, (_) -> new ArrayDeque<>());
		latest.removeIf((known) -> known.viewstamp().equals(id.viewstamp()));
		latest.addLast(id);
		if (latest.size() > HISTORY_SIZE) {
			latest.removeFirst();
		}
	}

	private @Nullable CheckpointId find(int memberId, Viewstamp viewstamp) {
		for (CheckpointId known : this.checkpoints.getOrDefault(memberId, new ArrayDeque<>())) {
			if (known.viewstamp().equals(viewstamp)) {
				return known;
			}
		}
		return null;
	}

}
