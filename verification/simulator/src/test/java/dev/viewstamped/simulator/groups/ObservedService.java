package dev.viewstamped.simulator.groups;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.state.CallClassifier;
import dev.viewstamped.internal.protocol.state.CheckpointAssembly;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.OldPages;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.protocol.state.StateMachine;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.WriteSet;
import org.jspecify.annotations.Nullable;

/**
 * Passes everything to the production service, and shows its entries to the checks and to
 * the faults.
 */
record ObservedService(ServiceStateMachine service, SimulatedMember member,
		Deployment deployment) implements StateMachine {

	@Override
	public void appended(long opNumber, byte[] payload) {
		this.service.appended(opNumber, payload);
		WriteSet entry = WriteSet.decode(payload);
		Deferral deferral = Deferral.in(entry.reply());
		this.deployment.log()
			.note(() -> "%s appends op %d: %s %s".formatted(this.member.name(), opNumber, entry.command(),
					(deferral != null) ? deferral.reason() : ""));
		if (deferral != null) {
			this.deployment.count(Situation.DEFERRED_REQUEST);
			if (deferral.reason().contains("cannot serve")) {
				this.deployment.fail("NO-HANDLER-FAILURE", deferral.reason());
			}
		}
		else {
			this.deployment.appended(this.member, entry);
		}
	}

	@Override
	public byte[] apply(Viewstamp viewstamp, long timestampNanos, byte[] payload) {
		byte[] reply = this.service.apply(viewstamp, timestampNanos, payload);
		if (!this.member.group().isLost()) {
			this.deployment.committed().applied(this.member.group().number(), viewstamp.opNumber(), this.service);
		}
		return reply;
	}

	@Override
	public HandlerResult execute(Invocation invocation, byte[] command) {
		return this.service.execute(invocation, command);
	}

	@Override
	public byte[] abort() {
		return this.service.abort();
	}

	@Override
	public void forgetAppended() {
		this.service.forgetAppended();
	}

	@Override
	public void reached(long timestampNanos, Versions versions) {
		this.service.reached(timestampNanos, versions);
		this.member.checked().onApplied();
	}

	@Override
	public long nextExpiryNanos() {
		return this.service.nextExpiryNanos();
	}

	@Override
	public HandlerResult answer(byte[] query, long sinceOpNumber) {
		return this.service.answer(query, sinceOpNumber);
	}

	@Override
	public void stopped() {
		this.service.stopped();
	}

	@Override
	public StateQuota quota(long quotaBytes) {
		return this.service.quota(quotaBytes);
	}

	@Override
	public StateLayout layout() {
		return this.service.layout();
	}

	@Override
	public Snapshot snapshot() {
		return this.service.snapshot();
	}

	@Override
	public OldPages oldPages() {
		return this.service.oldPages();
	}

	@Override
	public void prepareFor(byte[] payload) {
		this.service.prepareFor(payload);
	}

	@Override
	public void fetched(@Nullable CheckpointAssembly assembly) {
		this.service.fetched(assembly);
	}

	@Override
	public void restore(long opNumber, Snapshot snapshot) {
		this.service.restore(opNumber, snapshot);
	}

	@Override
	public CallClassifier calls() {
		return this.service.calls();
	}

}
