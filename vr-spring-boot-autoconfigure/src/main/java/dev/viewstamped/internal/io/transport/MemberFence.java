package dev.viewstamped.internal.io.transport;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;

/**
 * Fences off duplicate replicas: refuses a connection that claims a member id while a
 * different process answers at that member's address. A process that claims a member's id
 * and is not the one known is accepted only after the address has been dialled anew and
 * no other process answered there.
 */
final class MemberFence {

	private final AddressBook roster;

	private final IntFunction<CompletableFuture<Identity>> prober;

	/** Told when another process than before answers at a member's address. */
	private final BiConsumer<Integer, UUID> listener;

	private final Map<Integer, UUID> known = new ConcurrentHashMap<>();

	MemberFence(AddressBook roster, IntFunction<CompletableFuture<Identity>> prober,
			BiConsumer<Integer, UUID> listener) {
		this.roster = roster;
		this.prober = prober;
		this.listener = listener;
	}

	void answered(int memberId, UUID boot) {
		UUID before = this.known.put(memberId, boot);
		if (!boot.equals(before)) {
			this.listener.accept(memberId, boot);
		}
	}

	void forgetOthers() {
		this.known.keySet().removeIf((memberId) -> !this.roster.contains(memberId));
	}

	/**
	 * Decide on a process that dials in as a member. Does not block.
	 * @return why it is refused; empty if it is accepted
	 */
	CompletableFuture<Optional<Refusal>> admit(int memberId, UUID boot) {
		if (memberId == this.roster.memberId()) {
			return CompletableFuture.completedFuture(Optional.of(inUse(memberId, this.roster.boot())));
		}
		if (boot.equals(this.known.get(memberId)) || this.roster.address(memberId) == null) {
			return CompletableFuture.completedFuture(Optional.empty());
		}
		return this.prober.apply(memberId).handle((identity, failure) -> {
			if (failure != null) {
				return Optional.empty();
			}
			answered(memberId, identity.boot());
			return boot.equals(identity.boot()) ? Optional.empty() : Optional.of(inUse(memberId, identity.boot()));
		});
	}

	private Refusal inUse(int memberId, UUID boot) {
		return new Refusal(Refusal.Reason.DUPLICATE_MEMBER,
				"Member ID " + memberId + " is in use by the process at " + this.roster.describeAddress(memberId)
						+ " (process ID " + boot
						+ "). Give this process a different vr.member-id, or stop the other process");
	}

}
