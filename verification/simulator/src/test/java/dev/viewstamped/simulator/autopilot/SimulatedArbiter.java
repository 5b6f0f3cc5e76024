package dev.viewstamped.simulator.autopilot;

import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.spi.arbiter.Arbiter;
import dev.viewstamped.simulator.EventQueue;
import dev.viewstamped.simulator.process.SimulatedBackground;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.autopilot.FleetOptions.SECOND;
import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * A database row that all instances of a {@link Fleet} reach, whatever the partitions
 * between them. A call takes effect even if its process ends meanwhile.
 */
final class SimulatedArbiter implements Arbiter {

	private final Fleet fleet;

	private final SplittableRandom random;

	private Row row = new Row("0", "");

	/** The row at the standby of the database. */
	private Row replicated = this.row;

	private Mode mode = Mode.RELIABLE;

	private @Nullable Instance only;

	private int writes;

	private long backgroundNanos;

	private boolean failsToBuild;

	SimulatedArbiter(Fleet fleet) {
		this.fleet = fleet;
		this.random = new SplittableRandom(fleet.options().seed() ^ 0xA2B17E2);
	}

	void setMode(Mode next) {
		this.fleet.log().note("the arbiter is " + next);
		if (this.row != this.replicated && this.random.nextBoolean()) {
			failOver();
		}
		this.replicated = this.row;
		this.mode = next;
	}

	/**
	 * Promote the standby of the database, which lacks the unreplicated writes.
	 */
	void failOver() {
		this.fleet.log().note("the arbiter's database fails over");
		this.fleet.note("WRITE_FORGOTTEN");
		this.row = this.replicated;
	}

	void copyFrom(SimulatedArbiter original) {
		store(original.text());
	}

	/**
	 * Work reliably, but only for one instance, or with {@code null} for all again.
	 */
	void onlyAnswer(@Nullable Instance instance) {
		setMode(Mode.RELIABLE);
		this.only = instance;
	}

	/**
	 * Make the other background work slow, such as the building of a successor.
	 */
	void slowBackgroundWork() {
		this.backgroundNanos = SECOND / 5;
	}

	/**
	 * Let the building of a successor fail, which is the only background work of these
	 * runs whose result is optional.
	 */
	void failToBuild(boolean fails) {
		this.failsToBuild = fails;
	}

	/**
	 * Delete the row, as an operator might.
	 */
	void clear() {
		this.fleet.log().note("the arbiter's row is deleted");
		store("");
	}

	String text() {
		return this.row.text();
	}

	/**
	 * Return whether any replica has claimed an epoch of a group.
	 */
	boolean hasClaim(GroupChecker group, long epoch) {
		return text().lines()
			.anyMatch((line) -> line.startsWith(group.id().toString()) && line.contains(" " + epoch + " "));
	}

	@Override
	public Row read() {
		failIf(this.mode == Mode.DOWN || isLost());
		return this.row;
	}

	@Override
	public boolean replace(Row expected, String text) {
		failIf(this.mode == Mode.DOWN || this.mode == Mode.READ_ONLY);
		if (isLost()) {
			this.fleet.note("LATE_WRITE");
			this.fleet.events().after(this.random.nextLong(20 * SECOND), () -> compareAndSet(expected, text));
			failIf(true);
		}
		boolean replaced = compareAndSet(expected, text);
		if (replaced && (this.mode == Mode.NO_REPLIES || this.mode == Mode.UNREPLICATED || isLost())) {
			this.fleet.note("REPLY_LOST");
			failIf(true);
		}
		return replaced;
	}

	private boolean compareAndSet(Row expected, String text) {
		boolean current = expected.version().equals(this.row.version());
		if (current) {
			store(text);
		}
		return current;
	}

	private void store(String text) {
		check(text.length() <= MAX_LENGTH, "S36-ROW-SIZE", "the row has %d characters", text.length());
		this.row = new Row(Integer.toString(++this.writes), text);
		if (this.mode != Mode.UNREPLICATED) {
			this.replicated = this.row;
		}
	}

	private boolean isLost() {
		return this.mode == Mode.LOSSY && this.random.nextInt(4) == 0;
	}

	private static void failIf(boolean fails) {
		if (fails) {
			throw new IllegalStateException("The database does not answer");
		}
	}

	/**
	 * Add the delays of the arbiter to the executor of an incarnation.
	 */
	BackgroundExecutor around(BackgroundExecutor background, Instance owner) {
		return new BackgroundExecutor() {

			@Override
			public <T> void run(Supplier<T> work, Consumer<T> done, Consumer<Throwable> failed) {
				background.run(new SimulatedBackground.Slow<>(SimulatedArbiter.this.backgroundNanos, () -> {
					T result = work.get();
					failIf(SimulatedArbiter.this.failsToBuild && result instanceof Optional);
					return result;
				}), done, failed);
			}

			@Override
			public BackgroundExecutor forShortWork() {
				return background.forShortWork();
			}

			@Override
			public BackgroundExecutor forQueries() {
				return background.forQueries();
			}

			@Override
			public BackgroundExecutor forArbiter() {
				return new Connection(background.forQueries(), owner);
			}

		};
	}

	private long delayNanos() {
		return this.random.nextLong(switch (this.mode) {
			case SLOW -> 2 * SECOND;
			case DOWN -> SECOND / 3;
			default -> SECOND / 100;
		});
	}

	enum Mode {

		RELIABLE,

		/** Each request and each reply takes up to two seconds. */
		SLOW,

		/** Some calls fail: without an effect, after their effect, or long before it. */
		LOSSY,

		/** Each write takes effect, and then fails. */
		NO_REPLIES,

		/** Each write becomes visible and then fails, and a failover may forget it. */
		UNREPLICATED,

		READ_ONLY,

		DOWN

	}

	private final class Connection implements BackgroundExecutor {

		private final BackgroundExecutor results;

		private final Instance owner;

		Connection(BackgroundExecutor results, Instance owner) {
			this.owner = owner;
			this.results = results;
		}

		@Override
		public <T> void run(Supplier<T> work, Consumer<T> done, Consumer<Throwable> failed) {
			EventQueue events = SimulatedArbiter.this.fleet.events();
			events.after(delayNanos(), () -> {
				Supplier<T> outcome = outcomeOf(work);
				events.after(delayNanos(), () -> this.results.run(outcome, done, failed));
			});
		}

		private <T> Supplier<T> outcomeOf(Supplier<T> work) {
			try {
				failIf(SimulatedArbiter.this.only != null && SimulatedArbiter.this.only != this.owner);
				T result = work.get();
				return () -> result;
			}
			catch (IllegalStateException ex) {
				return () -> {
					throw ex;
				};
			}
		}

	}

}
