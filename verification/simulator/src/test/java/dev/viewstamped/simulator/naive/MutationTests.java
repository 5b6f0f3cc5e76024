package dev.viewstamped.simulator.naive;

import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Mutations of the protocol and the service that random runs detect. Each mutation
 * changes the main sources, and a run with one of the first seeds must then fail one of
 * the named checks. The runs are performed only in the {@code simulate} profile.
 * Otherwise the test only verifies that the code to be mutated exists.
 */
@DisabledIfSystemProperty(named = "seed", matches = ".+")
class MutationTests {

	/** The first seed for most mutations. Seeds 1 and 2 produce long runs. */
	private static final long FIRST_SEED = 3;

	private static final long SEEDS = 2000;

	static final List<Mutation> MUTATIONS = List.of(
			Mutation.of("commits with one acknowledgement too few",
					NaiveRule.replace("reachedBy(this.replication, values)",
							"reachedBy(Math.max(1, this.replication - 1), values)"),
					"HELD-BY-QUORUM", "VIEW-HAS-COMMITTED", "SAME-COMMITTED", "AGREEMENT", "NOT-STOPPED"),
			Mutation.of("commits with one member fewer than a small replication quorum",
					NaiveRule.replace("reachedBy(this.replication, values)",
							"reachedBy(this.replication - ((this.replication < this.majority) ? 1 : 0), values)"),
					"HELD-BY-QUORUM")
				.from(18),
			Mutation.of("starts a view with one member too few beside a small replication quorum", NaiveRule.replace(
					"return this.byMember.size() >= this.state.quorums().viewChange();",
					"""
							var quorums = this.state.quorums();
							return this.byMember.size() >= quorums.viewChange() - ((quorums.replication() < quorums.majority()) ? 1 : 0);"""),
					"FORGOTTEN-PROMISE", "VIEW-HAS-COMMITTED")
				.from(18),

			Mutation.of("acknowledges entries that it has not appended",
					NaiveRule.replace("append(prepare.parent(), prepare.entries());", """
							append(prepare.parent(), prepare.entries());
							this.state.send(this.state.primary(), new PrepareOk(this.state.header(),
									prepare.parent().opNumber() + prepare.entries().size()));"""),
					"ACKNOWLEDGED-IS-HELD", "HELD-BY-QUORUM", "VIEW-HAS-COMMITTED", "NOT-STOPPED"),
			Mutation.of("accepts a commit-number beyond its log",
					NaiveRule.replace("Math.min(knownCommitNumber, this.log.opNumber())", "knownCommitNumber"),
					"EXECUTED-COMMIT-OP"),
			Mutation.of("refuses a command as busy that stays in the queue",
					NaiveRule.replace("scheduleReview(lane, slot); return null;", """
							scheduleReview(lane, slot);
							return (lane.size() > 3) ? Reason.OVERLOADED : null;"""), "DID-NOT-HAPPEN"),
			Mutation.of("takes one refusal for overload as final", NaiveRule.replace(
					"request.isCertainlyNotLogged() && isFinal(request, refused.reason())",
					"(request.isCertainlyNotLogged() || refused.reason() == Reason.OVERLOADED) && isFinal(request, refused.reason())")
				.and("if (!isCertainlyNotLogged()) {",
						"if (!isCertainlyNotLogged() && this.lastRefusal != Reason.OVERLOADED) {"),
					"DID-NOT-HAPPEN"),
			Mutation.of("counts a delayed entry as stored",
					NaiveRule.replace("this.delayed = this.durable;",
							"this.delayed = this.durable; this.durableOpNumber = entry.opNumber();"),
					"HELD-BY-QUORUM"),
			Mutation.of("accepts a lower commit-number",
					NaiveRule.replace("if (reached > this.commitNumber)", "if (reached != this.commitNumber)"),
					"EXECUTED-COMMIT-OP", "MONOTONE-COMMIT"),
			Mutation.of("forgets which view its log belongs to",
					NaiveRule.replace("this.state.setView(newView, newView);",
							"this.state.setView(newView, this.state.lastNormalView());"),
					"ONE-LOG-IN-VIEW", "PROMISED-IS-DURABLE", "LOG-VIEW", "ACKNOWLEDGED-IS-HELD", "VIEW-HAS-COMMITTED"),
			Mutation.of("starts a view with the shortest log",
					NaiveRule.replace("return candidate.history().opNumber() > best.history().opNumber();",
							"return candidate.history().opNumber() < best.history().opNumber();"),
					"NOT-STOPPED", "VIEW-HAS-COMMITTED", "HELD-BY-QUORUM"),
			Mutation.of("truncates its log before it fetches another one",
					NaiveRule.replace("this.common = this.state.log().history()", """
							this.state.log().replaceAfter(this.state.commitNumber(), List.of());
							this.common = this.state.log().history()"""), "LOG-KEPT", "VIEW-HAS-COMMITTED", "SENDER",
					"HELD-BY-QUORUM", "NO-COMMITTED-OP-REMOVED"),
			Mutation.of("truncates one entry too many",
					NaiveRule.replace("while (this.opNumber > keep) {",
							"while (this.opNumber > Math.max(this.base.opNumber(), keep - 1)) {"),
					"VIEW-HAS-COMMITTED", "LOG-KEPT", "NO-COMMITTED-OP-REMOVED", "HELD-BY-QUORUM", "NO-GAP-ON-DISK",
					"does not follow", "EXECUTED-COMMIT-OP"),
			Mutation.of("overestimates the common prefix of two logs",
					NaiveRule.replace("Math.min(mine.lastOpNumber(), theirs.lastOpNumber())",
							"Math.max(mine.lastOpNumber(), theirs.lastOpNumber())"),
					"NOT-STOPPED", "ONE-LOG-IN-VIEW", "AGREEMENT", "HELD-BY-QUORUM", "NO-GAP-ON-DISK",
					"VIEW-HAS-COMMITTED"),
			Mutation.of("forms a group without consent", NaiveRule.replace(
					"this.sentNanos = this.state.nowNanos(); this.state.knownMembership().broadcast(newProposal);",
					"this.state.knownMembership().broadcast(newProposal); this.proposal = null; form(group);"),
					"LIVENESS", "ONE-GROUP", "NOT-STOPPED")
				.from(22),
			Mutation.of("applies entries before they are committed",
					NaiveRule.replace("this.appliedNumber < this.state.commitNumber()",
							"this.appliedNumber < this.state.log().opNumber()"),
					"EXECUTED-COMMIT-OP"),
			Mutation.of("skips the entry of an evicted session", NaiveRule.replace("result = apply(entry);",
					"result = (this.clientTable.find(entry.client(), entry.session()) != null) ? apply(entry) : EMPTY;"),
					"NO-GAP", "AGREEMENT", "SAME-STATE", "RESULT", "HEAD")
				.from(15),
			Mutation.of("appends a result that arrives late", NaiveRule.replace(
					"if (this.running == completed) { this.running = null; this.backpressure.charge(completed.arrival.request(), completed.startNanos); if (isCurrent(completed)) {",
					"if (this.state.isPrimary()) { this.running = null; this.backpressure.charge(completed.arrival.request(), completed.startNanos); if (this.state.isPrimary()) {"),
					"HEAD", "SAME-STATE", "EXACTLY-ONCE", "RESULT", "does not follow"),
			Mutation.of("keeps the speculative state across a view change",
					NaiveRule.replace("this.stateMachine.forgetAppended();", ""), "HEAD"),
			Mutation.of("serves queries and takes checkpoints from the speculative state", NaiveRule.replace(
					"List<Runnable> removals = new ArrayList<>(1);",
					"List<Runnable> removals = new ArrayList<>(1); WriteSet.decode(payload).applyTo(this.applied);"),
					"SAME-STATE", "READ-VALUE", "SAME-CHECKPOINT", "RESTORED-STATE", "HEAD", "STATE-SIZE"),
			Mutation.of("takes a backup of the head",
					NaiveRule.replace("Snapshot applied = this.stateMachine.snapshot();",
							"""
									var head = new dev.viewstamped.internal.protocol.state.StateMaps();
									head.restore(this.stateMachine.snapshot());
									for (long op = this.applier.appliedNumber() + 1; op <= this.state.log().opNumber(); op++) {
										Entry entry = this.state.log().get(op);
										if (entry.operation() == dev.viewstamped.internal.protocol.model.Operation.COMMAND) {
											dev.viewstamped.internal.protocol.state.WriteSet.decode(entry.payload()).applyTo(head);
										}
									}
									Snapshot applied = head.snapshot();"""),
					"BACKUP-COMMITTED"),
			Mutation
				.of("serves its view although it is a witness",
						NaiveRule.replace("!kind().isWitness() || this.configuration.size() == 1", "true"),
						"S27-NEVER-PRIMARY")
				.from(8),
			Mutation.of("offers a base as a checkpoint",
					NaiveRule.replace("this.witnessLog.onInstalled(WitnessBase.of(checkpoint));",
							"this.witnessLog.onInstalled(WitnessBase.of(checkpoint)); retain(checkpoint);"),
					"S27-NO-STATE")
				.from(23),
			Mutation.of("appends a request that is already in the log",
					NaiveRule.replace(
							"if (this.applier.inFlight().isKnown(request.session(), request.requestNumber())) {",
							"if (false) {"),
					"EXACTLY-ONCE"),
			Mutation.of("loses replies of a large window", NaiveRule.replace("session.store(reply);",
					"if (session.isBeyondWindow(8, reply.requestNumber(), 0)) { return reply; } session.store(reply);"),
					"EXACTLY-ONCE", "SAME-CLIENT-TABLE"),
			Mutation.of("uses the time of its own clock", NaiveRule
				.replace("Math.max(this.state.log().lastTimestampNanos() + 1, this.state.clocks().wallClockNanos())",
						"this.state.time().wallClockNanos()")
				.and("&& entry.timestampNanos() > lastTimestampNanos()", ""), "TIMESTAMPS"),
			Mutation.of("follows every step of the clocks",
					NaiveRule.replace("Math.abs(clocks - this.baseNanos) > MAX_STEP_NANOS", "false"), "S8-CLOCK-STEP")
				.from(27),
			Mutation.of("sequences requests although it is a backup",
					NaiveRule.replace("if (this.state.isPrimary()) { this.routes.learn(",
							"if (this.state.isNormal()) { this.routes.learn("),
					"AGREEMENT", "HELD-BY-QUORUM", "ONE-LOG-IN-VIEW", "SAME-COMMITTED", "SAME-ENTRY",
					"SAME-CLIENT-TABLE", "NOT-STOPPED"),
			Mutation.of("rejects a request that it has already sequenced", NaiveRule.replace(
					"ChangeSignal signal = this.sequencer.append(arrival);",
					"ChangeSignal signal = this.sequencer.append(arrival); if (!this.normalCase.hasCapacity()) { return Reason.BUSY; }"),
					"DID-NOT-HAPPEN"),
			Mutation.of("accepts a command of any size",
					NaiveRule.replace("request.payload().length > this.state.limits().maxCommandBytes()", "false"),
					"S10-REFUSED"),
			Mutation.of("accepts a command that the service does not know",
					NaiveRule.replace("!this.applier.calls().hasCommandHandler(request.payload())", "false"),
					"S10-REFUSED"),
			Mutation.of("serves a read as if all committed entries were applied",
					NaiveRule.replace(
							"long opNumber = ClientReads.this.applier.appliedNumber(); byte[] immediateResult",
							"long opNumber = ClientReads.this.state.commitNumber(); byte[] immediateResult"),
					"READ-VALUE", "READ-COMMITTED")
				.from(79),
			Mutation.of("reports a timed-out command as not applied",
					NaiveRule.replace("if (!isCertainlyNotLogged()) {", "if (false) {"), "DID-NOT-HAPPEN"),
			Mutation
				.of("upgrades without waiting for an unreachable member",
						NaiveRule.replace("support.silent() == null &&", ""), "ALL-CAN")
				.from(82),
			Mutation
				.of("upgrades without checking the standbys",
						NaiveRule.replace("failureDetector.silentNanos(standby.memberId()) <= resignNanos", "false"),
						"ALL-CAN")
				.from(22),
			Mutation.of("exposes a level to commands that a view change may revert",
					NaiveRule.replace("isRunning() || awaitsUpgrade() ||", "isRunning() ||")
						.and("this.applier.appliedMembership().versions(), this.state.reported().stateQuotaBytes()",
								"this.applier.lastMembership().versions(), this.state.reported().stateQuotaBytes()"),
					"LEVEL-AGREED")
				.from(18),
			Mutation.of("reuses a request-number",
					NaiveRule.replace("this.inFlight.remove(request); this.repliedNanos = now;", """
							this.inFlight.remove(request);
							if (request.number() == this.lastNumber && request.number() > acknowledged() + 1) {
								this.lastNumber--;
							}
							this.repliedNanos = now;"""), "ACKNOWLEDGED"),
			Mutation.of("keeps a timer that has run", NaiveRule.replace("origin.beforeHandler();", ""), "TIMER-ONCE")
				.from(6),
			Mutation.of("runs timers a little early",
					NaiveRule.replace("|| TimerQueue.dueNanos(id) > nowNanos)",
							"|| TimerQueue.dueNanos(id) > nowNanos + 100_000_000)"),
					"TIMER-EARLY")
				.from(54),
			Mutation.of("repeats a timer whose command was aborted",
					NaiveRule.replace("this.origin.failed(cause, reply, record);", "")
						.and("this.mapper.failureIn(reply); if (failure == null) {", "null; if (failure == null) {"),
					"TIMER-ONCE")
				.from(606),
			Mutation
				.of("expires lock leases early",
						NaiveRule.replace("return nanos + nanos / DRIFT_DIVISOR;", "return nanos / 10;"), "ONE-HOLDER")
				.from(342),
			Mutation.of("checks a command against the quota without the state",
					NaiveRule.replace("countedBytes(reserved), size.totalBytes(), this.quotaBytes",
							"0, size.totalBytes(), this.quotaBytes"),
					"S20-QUOTA")
				.from(22),
			Mutation
				.of("does not count the bytes of a replaced value",
						NaiveRule.replace("buffer.length() - length",
								"(buffer.width() > width) ? buffer.length() - length : 0"),
						"S20-STATE-SIZE")
				.from(7),
			Mutation.of("forgets the waiters of a lock",
					NaiveRule.replace("if (next != null) { grant(next,", "if (false) { grant(next,"), "LIVENESS-LOCKS")
				.from(6),
			Mutation
				.of("does not mark an index as stale that its release lacks",
						NaiveRule.replace("setPhase(tree, Phase.STALE);", ""), "S21-INDEX", "S21-UNIQUE",
						"An index refers to a missing entry")
				.from(128),
			Mutation
				.of("does not maintain an index while it is being built",
						NaiveRule.replace("if (phase != Phase.STALE) { update(index, phase); }",
								"if (phase == Phase.COMPLETE) { update(index, phase); }"),
						"S21-INDEX", "S21-UNIQUE")
				.from(128),
			Mutation
				.of("accepts new values while a unique index is incomplete",
						NaiveRule.replace("throw index.refusal();", ""), "S21-UNIQUE", "S21-INDEX")
				.from(128),
			Mutation
				.of("never rebuilds a stale index",
						NaiveRule.replace("if (status == null || status.phase() != Phase.COMPLETE) {",
								"if (status == null || status.phase() == Phase.BUILDING) {"),
						"L10-LIVENESS-INDEX")
				.from(141),
			Mutation
				.of("does not take the time from a checkpoint",
						NaiveRule.replace("this.stateMachine.reached(section.timestampNanos(),",
								"this.stateMachine.reached(0,"),
						"S22-EXPIRY")
				.from(50),
			Mutation
				.of("shows an entry at its expiry time",
						NaiveRule.replace("return timeNanos <= this.nowNanos &&",
								"return timeNanos < this.nowNanos &&"),
						"S22-EXPIRY")
				.from(401),
			Mutation
				.of("never removes expired entries",
						NaiveRule.replace("if (expiryNanos != ExpiryTimes.NEVER) { jobs.add(",
								"if (false) { jobs.add("),
						"L10-LIVENESS-EXPIRY")
				.from(50),
			Mutation.of("looks up an idempotency key in the applied state", NaiveRule.replace(": this.calls.get(id)))",
					": this.applied.apply(MAP).contains(this.calls.keyCodec().encode(id)) ? this.calls.get(id) : null))")
				.and("private void measure(ChangeFeed changes, Function<String, Tree> applied) {", """
						private Function<String, Tree> applied;
						private void measure(ChangeFeed changes, Function<String, Tree> applied) {
							this.applied = applied;"""), "S23-ONCE-PER-KEY").from(76),
			Mutation
				.of("resumes a migration at the start of the map",
						NaiveRule.replace("KeyRange.ALL.afterPosition(status.position()).cursor(work.tree(job.map()))",
								"KeyRange.ALL.cursor(work.tree(job.map()))"),
						"S24-MIGRATED-ONCE", "L10-LIVENESS-MIGRATION")
				.from(375));

	@ParameterizedTest
	@FieldSource("MUTATIONS")
	@Tag("mutation")
	@EnabledIfSystemProperty(named = "seeds", matches = ".+")
	void mutationIsDetectedByRandomRuns(Mutation mutation) {

		System.out.printf("A replica that %s: %s%n", mutation,
				mutation.rule().isFoundBySeeds(mutation.firstSeed(), SEEDS, mutation.checks()));
	}

	@Test
	void mutationsMatchTheMainSources() {
		MUTATIONS.forEach((mutation) -> mutation.rule().checkMatches());
	}

	/**
	 * A mutation and the checks that are expected to detect it. One of these checks must
	 * be the first to fail.
	 *
	 * @param firstSeed the seed to start with, chosen to skip runs that do not detect the
	 * mutation
	 */
	record Mutation(String description, NaiveRule rule, long firstSeed, String... checks) {

		static Mutation of(String description, NaiveRule rule, String... checks) {
			return new Mutation(description, rule, FIRST_SEED, checks);
		}

		Mutation from(long seed) {
			return new Mutation(this.description, this.rule, seed, this.checks);
		}

		@Override
		public String toString() {
			return this.description;
		}

	}

}
