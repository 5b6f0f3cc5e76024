package dev.viewstamped.internal.protocol.replica.transfer;

import java.util.List;
import java.util.function.IntPredicate;

import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;

/**
 * Chooses the member to fetch state from.
 */
public final class TransferSources {

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	public TransferSources(ReplicaState state, FailureDetector failureDetector) {
		this.state = state;
		this.failureDetector = failureDetector;
	}

	/**
	 * Prefer a backup that is in contact, to avoid loading the primary. Fall back to the
	 * member that is known to have the state.
	 * @param knownSource the member that is known to have the state
	 * @param view the view whose primary to avoid
	 */
	int preferBackup(int knownSource, long view) {
		int primary = this.state.configuration().primary(view);
		if (knownSource != primary && knownSource != this.state.self()) {
			return knownSource;
		}
		int candidate = withStateAfter(knownSource);
		boolean isUsableBackup = candidate != primary && this.failureDetector.isInContact(candidate);
		return (isUsableBackup || knownSource == this.state.self()) ? candidate : knownSource;
	}

	boolean isInContact(int source) {
		return this.failureDetector.isInContact(source);
	}

	/**
	 * Return the next member to try after one that did not respond, preferring members
	 * that are in contact.
	 */
	int after(int source) {
		return after(source, (_) -> true);
	}

	/**
	 * Return the next member to ask for the pages of a checkpoint. Witnesses that keep
	 * only the log are skipped.
	 */
	int withStateAfter(int source) {
		int next = after(source, (memberId) -> this.state.witnesses().kindOf(memberId).keepsState());
		return (next >= 0) ? next : source;
	}

	private int after(int source, IntPredicate suitable) {
		List<Member> members = this.state.knownMembership().sources();
		int index = 0;
		while (index < members.size() && members.get(index).memberId() != source) {
			index++;
		}
		int first = -1;
		for (int i = 1; i <= members.size(); i++) {
			int candidate = members.get((index + i) % members.size()).memberId();
			if (candidate != this.state.self() && suitable.test(candidate)) {
				first = (first < 0) ? candidate : first;
				if (this.failureDetector.isInContact(candidate)) {
					return candidate;
				}
			}
		}
		return first;
	}

}
