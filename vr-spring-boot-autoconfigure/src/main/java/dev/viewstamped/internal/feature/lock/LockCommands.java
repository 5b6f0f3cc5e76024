package dev.viewstamped.internal.feature.lock;

import java.util.List;
import java.util.UUID;

import dev.viewstamped.Command;
import dev.viewstamped.Query;
import dev.viewstamped.internal.service.common.LongPoll;

/**
 * The commands and queries of the distributed lock protocol. All of them may be sent
 * again after an unknown outcome.
 */
final class LockCommands {

	private LockCommands() {
	}

	/**
	 * Open a session, or renew its lease.
	 *
	 * @param session identity of the session, which the process has made up
	 * @param process the process, for operators
	 * @param leaseMillis length of the lease
	 * @param opens whether the session may be new; else the answer is {@code false} if
	 * there is none
	 */
	record RenewSession(UUID session, String process, long leaseMillis, boolean opens) implements Command<Boolean> {

	}

	/**
	 * End a lease, and what it was for. The answer is whether there is more to do, by the
	 * same command.
	 *
	 * @param id the claim that it belongs to, or the session
	 * @param renewed the latest renewal known: a later one makes this void. 0 to end it
	 * whatever was renewed
	 */
	record EndLease(LockRequestId id, long renewed) implements Command<Boolean> {

	}

	/**
	 * Claim a lock.
	 *
	 * @param id identity of the claim
	 * @param lock the lock's name
	 * @param owner who makes it, for operators
	 * @param waits whether it waits for a lock that is in use
	 * @param keeps whether the process may keep the lock until others want it
	 * @param leaseMillis length of a lease of its own, 0 if it lasts as long as the
	 * session
	 */
	record ClaimLock(LockRequestId id, String lock, String owner, boolean waits, boolean keeps,
			long leaseMillis) implements Command<LockResponse> {

	}

	/**
	 * Say that a lock that others want is in use. The answer is whether the claim has it.
	 *
	 * @param id the claim that has it
	 */
	record UseLock(LockRequestId id) implements Command<Boolean> {

	}

	/**
	 * Give a claim a lease of its own, or renew that. The answer is whether it has the
	 * lock.
	 *
	 * @param id the claim
	 * @param number counts the renewals of the claim: one that comes after a later one
	 * changes nothing
	 * @param leaseMillis length of the lease
	 * @param last whether the lock is released at its end
	 */
	record RenewLock(LockRequestId id, long number, long leaseMillis, boolean last) implements Command<Boolean> {

	}

	/**
	 * Give up a claim, whether it has its lock or not. If the group does not know it, it
	 * will not take it any more. The answer is whether it had the lock.
	 *
	 * @param id the claim
	 */
	record ReleaseLock(LockRequestId id) implements Command<Boolean> {

	}

	/**
	 * Give up several claims, each as {@link ReleaseLock} does. The answer is how many
	 * had their locks.
	 *
	 * @param ids the claims
	 */
	record ReleaseLocks(List<LockRequestId> ids) implements Command<Integer> {

	}

	/**
	 * Ask what has become of a claim.
	 *
	 * @param id the claim
	 * @param waitMillis how long the answer may take while the claim waits for its lock
	 */
	record FindClaim(LockRequestId id, long waitMillis) implements LongPoll<LockResponse> {

		@Override
		public List<String> maps() {
			return List.of(LockTable.CLAIMS);
		}

		@Override
		public Object key() {
			return this.id;
		}

		@Override
		public boolean isNews(LockResponse answer) {
			return !answer.isWaiting();
		}

	}

	/**
	 * Ask which claims a process is to look at, since others want their locks or have
	 * taken them away. The answer has their numbers.
	 *
	 * @param session the session
	 * @param known claims that the process has heard of
	 * @param waitMillis how long the answer may take while there are no others
	 */
	record FindAsked(UUID session, List<Long> known, long waitMillis) implements LongPoll<List<Long>> {

		@Override
		public List<String> maps() {
			return List.of(LockTable.ASKED);
		}

		@Override
		public Object key() {
			return this.session;
		}

		@Override
		public boolean isNews(List<Long> answer) {
			return !this.known.containsAll(answer);
		}

	}

	/**
	 * List leases, in the order of their ids.
	 *
	 * @param from the id to begin at
	 * @param limit the most leases to list
	 */
	record ListLeases(LockRequestId from, int limit) implements Query<List<ListedLease>> {

	}

	/**
	 * A lease.
	 *
	 * @param id the claim that it belongs to, or the session
	 * @param lease what the group keeps of it
	 */
	record ListedLease(LockRequestId id, LockLease lease) {

	}

}
