package dev.viewstamped.internal.transport;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;

/**
 * Fences off duplicate replicas by refusing a connection that claims a member ID while a
 * different process responds at that member's address. If an unknown process claims a
 * member's ID, the fence first probes that address, and accepts the process only if no
 * other process responds there.
 */
final class MemberFence {

	private final AddressBook addressBook;

	private final IntFunction<CompletableFuture<Identity>> prober;

	/** Notified when a new process responds at a member's address. */
	private final BiConsumer<Integer, UUID> listener;

	private final Map<Integer, UUID> known = new ConcurrentHashMap<>();

	MemberFence(AddressBook addressBook, IntFunction<CompletableFuture<Identity>> prober,
			BiConsumer<Integer, UUID> listener) {
		this.addressBook = addressBook;
		this.prober = prober;
		this.listener = listener;
	}

	void recordProcess(int memberId, UUID processId) {
		UUID previous = this.known.put(memberId, processId);
		if (!processId.equals(previous)) {
			this.listener.accept(memberId, processId);
		}
	}

	void forgetOthers() {
		this.known.keySet().removeIf((memberId) -> !this.addressBook.contains(memberId));
	}

	/**
	 * Return whether a process is the one that has last responded at a member's address.
	 */
	boolean isKnown(int memberId, UUID processId) {
		return processId.equals(this.known.get(memberId));
	}

	/**
	 * Decide whether to admit a process that connects as a member. Does not block.
	 * @return the reason for refusing the process, or empty if it is admitted
	 */
	CompletableFuture<Optional<Refusal>> admit(int memberId, UUID processId) {
		if (memberId == this.addressBook.memberId()) {
			return CompletableFuture.completedFuture(Optional.of(inUse(memberId, this.addressBook.processId())));
		}
		if (isKnown(memberId, processId) || this.addressBook.address(memberId) == null) {
			return CompletableFuture.completedFuture(Optional.empty());
		}
		return this.prober.apply(memberId).handle((identity, failure) -> {
			if (failure != null) {
				return Optional.empty();
			}
			recordProcess(memberId, identity.processId());
			return processId.equals(identity.processId()) ? Optional.empty()
					: Optional.of(inUse(memberId, identity.processId()));
		});
	}

	private Refusal inUse(int memberId, UUID processId) {
		return new Refusal(Refusal.Reason.DUPLICATE_MEMBER,
				"Member ID " + memberId + " is in use by the process at " + this.addressBook.describeAddress(memberId)
						+ " (process ID " + processId
						+ "). Give this process a different vr.member-id, or stop the other process");
	}

}
