package dev.viewstamped.internal.transport;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class MemberFenceTests {

	private static final UUID KNOWN = new UUID(0, 1);

	private static final UUID OTHER = new UUID(0, 2);

	private final Ports ports = new Ports(3);

	private final List<CompletableFuture<Identity>> probes = new ArrayList<>();

	private final List<UUID> processes = new ArrayList<>();

	private final MemberFence fence = new MemberFence(new AddressBook(TransportNode.settings(0, 3), this.ports),
			this::probe, (memberId, processId) -> this.processes.add(processId));

	@BeforeEach
	void knowAddresses() {
		this.ports.set(1, 9002);
	}

	@Test
	void admitWhenProcessIsKnownDoesNotProbe() {
		this.fence.recordProcess(1, KNOWN);
		assertThat(this.fence.admit(1, KNOWN)).isCompletedWithValue(Optional.empty());
		assertThat(this.probes).isEmpty();
	}

	@Test
	void admitWhenKnownProcessStillRespondsRefuses() {
		this.fence.recordProcess(1, KNOWN);
		CompletableFuture<Optional<Refusal>> decision = this.fence.admit(1, OTHER);
		assertThat(decision).isNotDone();
		completeProbe(0, KNOWN);
		assertThat(decision.join()).hasValueSatisfying((refusal) -> {
			assertThat(refusal.reason()).isEqualTo(Refusal.Reason.DUPLICATE_MEMBER);
			assertThat(refusal.message())
				.isEqualTo("Member ID 1 is in use by the process at localhost:9002 (process ID " + KNOWN
						+ "). Give this process a different vr.member-id, or stop the other process");
		});
	}

	@Test
	void admitWhenNewProcessRespondsAcceptsAndNotifiesListener() {
		this.fence.recordProcess(1, KNOWN);
		CompletableFuture<Optional<Refusal>> decision = this.fence.admit(1, OTHER);
		completeProbe(0, OTHER);
		assertThat(decision).isCompletedWithValue(Optional.empty());
		assertThat(this.processes).containsExactly(KNOWN, OTHER);
	}

	@Test
	void admitWhenProbeFailsAccepts() {
		this.fence.recordProcess(1, KNOWN);
		CompletableFuture<Optional<Refusal>> decision = this.fence.admit(1, OTHER);
		this.probes.get(0).completeExceptionally(ConnectFailedException.timedOut());
		assertThat(decision).isCompletedWithValue(Optional.empty());
	}

	@Test
	void admitWhenNoProcessIsKnownProbes() {
		CompletableFuture<Optional<Refusal>> decision = this.fence.admit(1, OTHER);
		completeProbe(0, KNOWN);
		assertThat(decision.join()).isPresent();
	}

	@Test
	void admitWhenAddressIsNotKnownAccepts() {
		assertThat(this.fence.admit(2, OTHER)).isCompletedWithValue(Optional.empty());
	}

	@Test
	void admitWhenOwnMemberIdRefuses() {
		assertThat(this.fence.admit(0, OTHER).join()).isPresent();
	}

	private CompletableFuture<Identity> probe(int memberId) {
		CompletableFuture<Identity> probe = new CompletableFuture<>();
		this.probes.add(probe);
		return probe;
	}

	private void completeProbe(int probe, UUID processId) {
		this.probes.get(probe)
			.complete(new Identity("test", 1, processId, 3, this.ports.describe(), "", "", Identity.Group.NONE));
	}

}
