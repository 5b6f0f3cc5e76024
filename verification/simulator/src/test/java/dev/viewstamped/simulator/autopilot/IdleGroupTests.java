package dev.viewstamped.simulator.autopilot;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.StartViewChange;
import dev.viewstamped.simulator.autopilot.fleet.Fleet;
import dev.viewstamped.simulator.autopilot.fleet.Instance;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.network.Packet;
import dev.viewstamped.simulator.network.PacketSimulator.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** A group without commands exchanges few messages, and keeps its guarantees. */
@DisabledIfSystemProperty(named = "seed", matches = ".+")
class IdleGroupTests extends DefaultSettingsStories {

	private static final long MILLI = 1_000_000;

	private final List<Sent> sent = new ArrayList<>();

	@Test
	void membersAndStandbysExchangeMessagesFourTimesPerSecond() {
		runIdle(5, (fleet) -> {
			// The usual ticks are too coarse for the slack by which a replica falls into
			// step
			fleet.instances().forEach((it) -> it.process().loop().tickEvery(5 * MILLI));
			fleet.later(2);
			this.sent.clear();
			fleet.later(10);
			long exchanges = IntStream.range(1, this.sent.size())
				.filter((i) -> this.sent.get(i).nanos() - this.sent.get(i - 1).nanos() > 50 * MILLI)
				.count();
			expect(exchanges >= 36 && exchanges <= 41, "there are 40 exchanges, not " + exchanges);
		});
	}

	@Test
	void clocksStayInAgreement() {
		runIdle(3, (fleet) -> {
			for (int i = 0; i < 500; i++) {
				fleet.later(0.01);
				expect(fleet.instances().stream().allMatch((it) -> it.report().statistics().clock().errorNanos() >= 0),
						"every member knows the error of its clock");
			}
		});
	}

	@Test
	void firstCommandReachesAStandbyAtOnce() {
		runIdle(4, (fleet) -> {
			long before = fleet.member(3).report().opNumber();
			fleet.callers().write(fleet.member(1));
			fleet.later(0.08);
			expect(fleet.member(3).report().opNumber() > before, "the standby has the entry");
		});
	}

	@Test
	void commandsAddNoPeriodicMessages() {
		runIdle(3, (fleet) -> {
			fleet.load(10);
			fleet.later(5);
			long periodic = this.sent.stream()
				.map((it) -> it.packet().message())
				.filter((it) -> it instanceof Ping || it instanceof Commit)
				.count();
			expect(periodic <= 21 * 8, "each of 20 exchanges has 8 pings and heartbeats, not " + periodic + " in all");
		});
	}

	@Test
	void lostPrepareIsRepairedAfterOneHeartbeatInterval() {
		runIdle(4, (fleet) -> {
			Instance primary = fleet.member(fleet.any().report().primary());
			for (int i = 0; i < 5; i++) {
				fleet.packets()
					.setFilter((packet) -> (packet.message() instanceof Prepare) ? Verdict.DROP : Verdict.PASS);
				fleet.callers().write(primary);
				fleet.later(0.14);
				expect(fleet.instances()
					.stream()
					.allMatch((it) -> it.report().opNumber() == primary.report().opNumber()),
						"all replicas have the entry");
				fleet.later(0.16);
			}
		});
	}

	@Test
	@Tag("mutation")
	void waitingForTheNextExchangeAfterALossIsCaught() {
		NaiveRule.replace("|| hasNews ||", "||")
			.isCaughtBy(getClass(), "lostPrepareIsRepairedAfterOneHeartbeatInterval", "STORY");
	}

	@Test
	void groupWithACommandInEveryIntervalToleratesALongerPause() {
		runIdle(3, (fleet) -> {
			Instance primary = fleet.member(fleet.any().report().primary());
			// After more than three pauses, the primary would hand over by itself
			for (int i = 1; i <= 70; i++) {
				fleet.callers().write(primary);
				fleet.later(0.09);
				if (i % 20 == 0) {
					primary.pause(0.88);
					fleet.later(0.89);
				}
				expect(this.sent.stream().noneMatch((it) -> it.packet().message() instanceof StartViewChange),
						"nobody suspects the primary");
			}
		});
	}

	@Test
	void silentPrimaryIsSuspectedAfterOneTimeout() {
		runIdle(3, (fleet) -> {
			fleet.later(1);
			Instance primary = fleet.member(fleet.any().report().primary());
			primary.pause(5);
			fleet.later(2);

			long heard = this.sent.stream()
				.filter((it) -> it.packet().from() == primary.host() && it.packet().message() instanceof Commit)
				.mapToLong(Sent::nanos)
				.max()
				.orElseThrow();
			long millis = (this.sent.stream()
				.filter((it) -> it.packet().message() instanceof StartViewChange)
				.mapToLong(Sent::nanos)
				.min()
				.orElseThrow() - heard) / MILLI;
			expect(millis <= 1040, "the view change starts after a second, not after " + millis + " ms");
		});
	}

	/** An idle replica rarely reports its status, on which a graceful shutdown relies. */
	@Test
	void closedConnectionEndsTheIdlePeriod() {
		runIdle(3, (fleet) -> {
			Instance primary = fleet.member(fleet.any().report().primary());
			fleet.member((primary.report().memberId() + 1) % 3).crash();
			fleet.later(0.45);
			long pings = this.sent.stream()
				.filter((it) -> it.packet().from() == primary.host() && it.packet().message() instanceof Ping)
				.mapToLong(Sent::nanos)
				.distinct()
				.count();
			expect(pings >= 4, "the primary pings at the normal interval, not " + pings + " times");
		});
	}

	@Test
	@Tag("mutation")
	void idlePeriodThatOutlastsAConnectionIsCaught() {
		NaiveRule.replace("view() && !hasProbablyExited(memberId)", "view() && !isStopping(memberId)")
			.isCaughtBy(getClass(), "closedConnectionEndsTheIdlePeriod", "STORY");
	}

	@Test
	@Tag("mutation")
	void allowingForTheLongerIntervalIsCaught() {
		NaiveRule.replace("this.lastPrimaryContactNanos > this.state.timing().viewChangeTimeoutNanos();",
				"this.lastPrimaryContactNanos > this.state.timing().viewChangeTimeoutNanos() + this.state.timing().idleIntervalNanos();")
			.isCaughtBy(getClass(), "silentPrimaryIsSuspectedAfterOneTimeout", "STORY");
	}

	@Test
	@Tag("mutation")
	void exchangesAtEachReplicasOwnPaceAreCaught() {
		NaiveRule.replace("this.state.heartbeats().onPingOfPrimary();", "")
			.isCaughtBy(getClass(), "membersAndStandbysExchangeMessagesFourTimesPerSecond", "STORY");
	}

	private void runIdle(int instances, Consumer<Fleet> steps) {
		this.fleet.run(instances, (fleet) -> {
			fleet.settle();
			fleet.later(5);
			fleet.packets().setFilter((packet) -> {
				this.sent.add(new Sent(fleet.nowNanos(), packet));
				return Verdict.PASS;
			});
			steps.accept(fleet);
		});
	}

	private record Sent(long nanos, Packet packet) {
	}

}
