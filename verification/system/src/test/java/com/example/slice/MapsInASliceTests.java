package com.example.slice;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.MapChange;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedIndex;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.test.VrTest;
import dev.viewstamped.test.VrTestClock;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.constraints.NotBlank;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for expiry, indexes, migrations, validation and failing timers in a
 * {@link VrTest}.
 */
@VrTest(handlers = { MapsInASliceTests.Coupons.class, MapsInASliceTests.Witness.class },
		properties = "vr.application.level=1")
class MapsInASliceTests {

	@Autowired
	private Coupons coupons;

	@Autowired
	private Witness witness;

	@Autowired
	private VrTestClock clock;

	@BeforeEach
	void forget() {
		this.witness.heard.clear();
	}

	@RepeatedTest(2)
	void entriesExpireInOrderWithTimers() {
		assertThat(this.coupons.count()).isZero();
		this.coupons.issue("short", "ann", Duration.ofHours(1));
		this.coupons.issue("long", "bob", Duration.ofHours(3));
		this.coupons.issue("lasting", "cy", Duration.ofDays(9));
		this.coupons.auditIn(Duration.ofHours(2));
		this.clock.advance(Duration.ofHours(4));
		assertThat(this.witness.heard).containsExactly("removed short", "counted 2", "removed long");
		assertThat(this.coupons.count()).isOne();
	}

	@RepeatedTest(2)
	void indexIsCompleteAndMigrationIsDone() {
		assertThat(this.coupons.ownerOf("ann")).isEmpty();
		this.coupons.issue(UUID.randomUUID().toString(), "ann", Duration.ofDays(1));
		this.clock.advance(Duration.ZERO);
		assertThat(this.coupons.ownerOf("ann")).containsExactly("ann");
	}

	@Test
	void failingTimerIsRetriedAtItsTimesAndThenParked() {
		this.coupons.failIn(Duration.ofHours(1));
		this.clock.advance(Duration.ofMinutes(75));
		assertThat(this.witness.heard).hasSize(2);
		this.clock.advance(Duration.ofDays(365));
		assertThat(this.witness.heard).hasSize(3);
	}

	@Test
	void argumentsAreValidated() {
		assertThatExceptionOfType(ConstraintViolationException.class)
			.isThrownBy(() -> this.coupons.issue(" ", "ann", Duration.ofDays(1)));
	}

	record Audit() implements Command<Void> {
	}

	record Fail() implements Command<Void> {
	}

	record Counted(long count) {
	}

	static class Coupons {

		private final ReplicatedMap<String, String> owners;

		private final ReplicatedIndex<String, String, String> byOwner;

		private final CommandContext context;

		private final Witness witness;

		Coupons(ReplicatedState state, CommandContext context, Witness witness) {
			this.owners = state.map("coupons", String.class, String.class)
				.migrate("shout", 1, (code, owner) -> owner + "!");
			this.byOwner = this.owners.uniqueIndex("owner", String.class, (owner) -> owner);
			this.context = context;
			this.witness = witness;
		}

		@ReplicatedCommand("coupons.issue")
		public void issue(@NotBlank String code, String owner, Duration timeToLive) {
			this.owners.put(code, owner, timeToLive);
		}

		@ReplicatedCommand("coupons.audit-in")
		public void auditIn(Duration delay) {
			this.context.schedule(this.context.time().plus(delay), new Audit());
		}

		@ReplicatedCommand("coupons.fail-in")
		public void failIn(Duration delay) {
			this.context.schedule(this.context.time().plus(delay), new Fail());
		}

		@ReplicatedCommand
		void audit(Audit command) {
			this.context.publish(new Counted(this.owners.size()));
		}

		@ReplicatedCommand(timerAttempts = 3, timerBackoff = "10m")
		void fail(Fail command) {
			this.witness.heard.add("attempt");
			throw new IllegalStateException("Not today");
		}

		@ReplicatedQuery("coupons.count")
		public long count() {
			return this.owners.size();
		}

		@ReplicatedQuery("coupons.owner")
		public List<String> ownerOf(String owner) {
			return this.byOwner.equalTo(owner).values().toList();
		}

	}

	static class Witness {

		private final List<String> heard = new CopyOnWriteArrayList<>();

		@ReplicatedEventListener(map = "coupons", delivery = Delivery.EVERY_INSTANCE)
		void changed(MapChange<String, String> change) {
			if (change.after() == null) {
				this.heard.add("removed " + change.key());
			}
		}

		@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
		void counted(Counted event) {
			this.heard.add("counted " + event.count());
		}

	}

}
