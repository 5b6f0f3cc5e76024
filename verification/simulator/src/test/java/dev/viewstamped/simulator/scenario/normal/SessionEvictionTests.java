package dev.viewstamped.simulator.scenario.normal;

import dev.viewstamped.internal.protocol.message.Evicted;
import dev.viewstamped.internal.protocol.message.Refused;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.simulator.history.Invocation.Outcome;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * D24: the client table is bounded, so sessions are evicted and the record of their
 * requests is lost.
 * <p>
 * Our rule: eviction is part of applying an entry, so it is the same on all replicas. A
 * request from an evicted session is never executed, and its client is notified that the
 * outcome is unknown. A primary that may merely be lagging never reports a session as
 * evicted. The groups in these tests have a capacity of 16 sessions.
 */
class SessionEvictionTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int MORE = 16;

	private static final int C = 2;

	/** More requests than B allows in flight. */
	private static final int MANY = 10;

	/**
	 * A client opens its session in view 1 and then contacts the deposed primary of view
	 * 0. That primary does not know the session, and must not report it as evicted.
	 */
	@Test
	void deposedPrimaryDoesNotReportEviction() {
		Story.bootstrapped(3)
			.pause(A)
			.write()
			.succeeds()
			.isolate(A)
			.resume(A)
			.pause(B)
			.write()
			.later(3)
			.pending()
			.resume(B)
			.succeeds()
			.converges();
	}

	/**
	 * This mutation is not unsafe. The client merely abandons a command unnecessarily.
	 */
	@Test
	@Tag("mutation")
	void reportingUnknownSessionAsEvictedIsCaught() {
		NaiveRule.replace("this.applier.appliedNumber() < request.session()", "false")
			.isCaughtBy(getClass(), "deposedPrimaryDoesNotReportEviction", "should be pending");
	}

	/**
	 * The members have different settings, as during a rolling configuration change. A
	 * client has more requests in flight than one of the members would allow.
	 */
	@Test
	void allReplicasUseSessionLimitsOfPrimary() {
		Story story = Story.group(3).withMixedSessionLimits().bootstrap().write().succeeds().pause(B).pause(C);
		for (int i = 0; i < MANY; i++) {
			story.write();
		}
		story.later(0.2).resume(B).resume(C).succeeds().later(2.5).crowd(MORE).converges();
	}

	@Test
	@Tag("mutation")
	void usingLocalWindowSizeIsCaught() {
		NaiveRule.replace("result = apply(entry);", """
				ClientTableEntry known = this.clientTable.find(entry.client());
				if (known != null && known.isBeyondWindow(this.state.limits().clientWindow(),
						entry.requestNumber(), 0)) {
					return;
				}
				result = apply(entry);""").isCaughtBy(getClass(), "allReplicasUseSessionLimitsOfPrimary", "S1-NO-GAP");
	}

	@Test
	@Tag("mutation")
	void usingLocalSessionLimitIsCaught() {
		NaiveRule
			.replace("session = this.clientTable.register(entry);",
					"""
							session = this.clientTable.register(new Entry(entry.epoch(), entry.view(), entry.opNumber(), entry.timestampNanos(),
									entry.operation(), entry.client(), entry.session(), entry.requestNumber(), entry.acknowledged(),
									dev.viewstamped.internal.protocol.replica.session.SessionLimits.of(this.state.options()).encode()));
							""")
			.isCaughtBy(getClass(), "allReplicasUseSessionLimitsOfPrimary", "S9-SAME-CLIENT-TABLE");
	}

	@Test
	void commandsOfAQuietClientAreSentAgainInANewSession() {
		Story story = evicted().write().write().write().succeeds().converges();
		assertThat(story.appliedCommands()).isEqualTo(1 + MORE + 3);
	}

	@Test
	void commandOfAQuietBackupIsSentAgainInANewSession() {
		Story.bootstrapped(3).writeAt(B).succeeds().later(5).crowd(MORE).later(0.7).writeAt(B).succeeds().converges();
	}

	@Test
	@Tag("mutation")
	void reportingOnlyTheEvictionIsCaught() {
		NaiveRule.replace("request.session())); return Reason.NO_PRIMARY;", "request.session())); return null;")
			.isCaughtBy(getClass(), "commandsOfAQuietClientAreSentAgainInANewSession", "STORY");
	}

	@Test
	void commandIsSentAgainIfItsRefusalIsDelayed() {
		evicted().hold(-1, Story.CLIENT, Refused.class)
			.write()
			.later(0.05)
			.pending()
			.pass()
			.release()
			.succeeds()
			.converges();
	}

	@Test
	void commandIsSentAgainIfAllItsRetransmissionsWereRefused() {
		Story story = evicted().drop(-1, -1, Evicted.class).write().later(1).pending().pass().succeeds().converges();
		assertThat(story.appliedCommands()).isEqualTo(1 + MORE + 1);
	}

	@Test
	void outcomeIsUnknownIfOneRefusalIsLost() {
		Story story = evicted().drop(-1, -1, Refused.class, Evicted.class)
			.write()
			.later(0.05)
			.pass()
			.completesWith(Outcome.UNKNOWN)
			.converges();
		assertThat(story.appliedCommands()).isEqualTo(1 + MORE);
	}

	/** The first transmission is executed, and only a later one is refused. */
	@Test
	void executedCommandIsNotSentAgainAfterARefusal() {
		Story story = Story.bootstrapped(3)
			.write()
			.succeeds()
			.drop(-1, -1, Reply.class)
			.write()
			.later(2.5)
			.hold(-1, Story.CLIENT, Refused.class)
			.crowd(MORE)
			.eventuallyHeld(-1, Story.CLIENT, Refused.class)
			.later(0.05)
			.pass()
			.release()
			.completesWith(Outcome.UNKNOWN)
			.converges();
		assertThat(story.appliedCommands()).isEqualTo(2 + MORE);
	}

	@Test
	@Tag("mutation")
	void sendingACommandAgainAfterOneRefusalIsCaught() {
		NaiveRule
			.replace("&& request.isCertainlyNotLogged()) { this.clients.remove(request);",
					") { this.clients.remove(request);")
			.isCaughtBy(getClass(), "executedCommandIsNotSentAgainAfterARefusal", "EXACTLY-ONCE");
	}

	/** Return a story whose client does not know that its session has been evicted. */
	private static Story evicted() {
		return Story.bootstrapped(3).write().succeeds().later(5).crowd(MORE).later(0.7);
	}

	/**
	 * A command is executed and its reply is lost. Before the client retries, other
	 * clients take all the sessions.
	 */
	@Test
	void requestOfAnEvictedSessionIsNotExecuted() {
		Story story = Story.bootstrapped(3)
			.write()
			.succeeds()
			.drop(-1, -1, Reply.class, Evicted.class)
			.write()
			.later(2.5)
			.crowd(MORE)
			.later(0.7)
			.pending()
			.pass()
			.completesWith(Outcome.UNKNOWN)
			.write()
			.succeeds()
			.converges();
		assertThat(story.appliedCommands()).isEqualTo(2 + MORE + 1);
	}

	@Test
	@Tag("mutation")
	void openingSessionImplicitlyIsCaught() {
		NaiveRule
			.replace("return (found != null && found.session() == session) ? found : null;",
					"""
							if (found == null) {
								found = new ClientTableEntry(new Entry(0, 0, session, 0, dev.viewstamped.internal.protocol.model.Operation.REGISTER,
										client, 0, 0, 0, new byte[0]), new SessionLimits(1, 1 << 20, 1 << 20, 0));
								this.sessions.put(client, found);
							}
							return found;
							""")
			.isCaughtBy(getClass(), "requestOfAnEvictedSessionIsNotExecuted", "BOUNDED");
	}

	/**
	 * The client's session is evicted while its first REGISTER is still in flight. That
	 * delayed REGISTER opens a new session, which is unrelated to the session that the
	 * pending request names.
	 */
	@Test
	void requestOfAnEarlierSessionIsNotExecutedInALaterOne() {
		Story.bootstrapped(3)
			.hold(Story.CLIENT, A, Request.class)
			.write()
			.eventuallyHeld(Story.CLIENT, A, Request.class)
			.pass()
			.succeeds()
			.drop(-1, -1, Reply.class, Evicted.class)
			.write()
			.crowd(MORE - 1)
			.later(2.6)
			.crowd(1)
			.later(0.4)
			.release(Request.class)
			.later(0.1)
			.pending()
			.pass()
			.completesWith(Outcome.UNKNOWN)
			.write()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void sessionsWithoutANumberAreCaught() {
		NaiveRule.replace("return (found != null && found.session() == session) ? found : null;", "return found;")
			.isCaughtBy(getClass(), "requestOfAnEarlierSessionIsNotExecutedInALaterOne", "EXACTLY-ONCE");
	}

	/**
	 * The client whose session is the oldest in the log keeps retrying, which only the
	 * primary sees. Then a session has to be evicted.
	 */
	@Test
	void allReplicasEvictTheSameSession() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.drop(-1, Story.CLIENT, Reply.class, Evicted.class)
			.write()
			.later(0.1)
			.crowd(MORE - 1)
			.later(2.7)
			.crowd(1)
			.later(0.7)
			.pending()
			.pass()
			.completesWith(Outcome.OK, Outcome.UNKNOWN)
			.write()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void evictingByLocalAccessOrderIsCaught() {
		NaiveRule.replace("private long replyBytes; public ClientTable(",
				"private long replyBytes; private long clock; private final Map<UUID, Long> seen = new HashMap<>(); public ClientTable(")
			.and("ClientTableEntry found = this.sessions.get(client); return (found",
					"ClientTableEntry found = this.sessions.get(client); this.seen.put(client, ++this.clock); return (found")
			.and("session.lastOpNumber() < oldest.lastOpNumber()",
					"this.seen.getOrDefault(session.client(), 0L) < this.seen.getOrDefault(oldest.client(), 0L)")
			.isCaughtBy(getClass(), "allReplicasEvictTheSameSession", "SAME-CLIENT-TABLE");
	}

}
