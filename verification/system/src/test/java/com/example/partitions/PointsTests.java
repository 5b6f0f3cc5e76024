package com.example.partitions;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import dev.viewstamped.CommandContext;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the recipe of {@code docs/operations/groups.md} that migrates a map. The profile
 * {@code groups} also runs its deployments.
 */
class PointsTests extends AbstractPartitionsTests {

	private static final int CUSTOMERS = 1200;

	@Autowired
	private PointsWithOldEntries points;

	@Test
	void nothingIsLostWhileCustomersEarnPoints() {
		this.points.fill();
		CompletableFuture<Void> mover = CompletableFuture.runAsync(new PointsMover(this.points)::moveAll);
		long added = 0;
		do {
			this.points.add("customer-" + (added++ * 37) % (2 * CUSTOMERS), 1);
		}
		while (!mover.isDone());
		mover.join();
		assertThat(this.points.unmoved()).isEmpty();
		assertThat(this.vr.queryAll(new SumPoints())).containsExactly(CUSTOMERS + added);
	}

	@Test
	void staleOrRepeatedBatchLosesNothing() {
		this.points.fill();
		List<String> batch = this.points.unmoved().subList(0, 2);
		this.points.add(batch.get(0), 10);
		this.points.move(batch);
		this.points.add(batch.get(0), 100);
		this.points.move(batch);
		assertThat(batch).map(this.points::of).containsExactly(111L, 1L);
	}

	record SumPoints() implements Query<Long> {
	}

	static class PointsWithOldEntries extends Points {

		PointsWithOldEntries(ReplicatedState state, CommandContext context) {
			super(state, context);
		}

		@ReplicatedCommand("points.fill")
		public void fill() {
			IntStream.range(0, CUSTOMERS).forEach((number) -> this.old.put("customer-" + number, 1L));
		}

		@ReplicatedQuery
		long sum(SumPoints query) {
			return this.points.values().mapToLong(Long::longValue).sum();
		}

	}

}
