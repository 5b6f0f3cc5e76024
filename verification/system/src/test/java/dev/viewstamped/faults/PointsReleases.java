package dev.viewstamped.faults;

import java.util.List;
import java.util.stream.IntStream;

import com.example.partitions.Points;
import com.example.partitions.PointsMover;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.PartitionedMap;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * The three releases of the recipe in {@code docs/operations/groups.md} that migrates a
 * map.
 */
final class PointsReleases {

	private PointsReleases() {
	}

	@EnableAutoConfiguration
	@Import({ GlobalPoints.class, FirstController.class })
	static class First {

	}

	@EnableAutoConfiguration
	@EnableScheduling
	@Import({ Points.class, PointsMover.class, SecondController.class })
	static class Second {

	}

	@EnableAutoConfiguration
	@Import({ PartitionedPoints.class, ThirdController.class })
	static class Third {

	}

	static class GlobalPoints {

		private final ReplicatedMap<String, Long> points;

		GlobalPoints(ReplicatedState state) {
			this.points = state.map("points", String.class, Long.class);
		}

		@ReplicatedCommand("points.add")
		public void add(String customer, long amount) {
			this.points.merge(customer, amount, Long::sum);
		}

		@ReplicatedCommand("points.fill")
		public void fill(int from, int to) {
			IntStream.range(from, to).forEach((number) -> this.points.put("c" + number, 1L));
		}

	}

	static class PartitionedPoints {

		private final PartitionedMap<String, Long> points;

		PartitionedPoints(ReplicatedState state) {
			this.points = state.partitionedMap("customer-points", String.class, Long.class);
		}

		@ReplicatedCommand("points.add")
		public void add(@PartitionKey String customer, long amount) {
			this.points.merge(customer, amount, Long::sum);
		}

		@ReplicatedQuery("points.of-each")
		public List<Long> ofEach(@PartitionKey List<String> customers) {
			return customers.stream().map((customer) -> this.points.getOrDefault(customer, 0L)).toList();
		}

	}

	@RestController
	record FirstController(GlobalPoints points) {

		@PostMapping("/points/{customer}")
		void add(@PathVariable String customer) {
			this.points.add(customer, 1);
		}

		@PostMapping("/entries")
		void fill(@RequestParam int from, @RequestParam int to) {
			this.points.fill(from, to);
		}

	}

	@RestController
	record SecondController(Points points) {

		@PostMapping("/points/{customer}")
		void add(@PathVariable String customer) {
			this.points.add(customer, 1);
		}

	}

	@RestController
	record ThirdController(PartitionedPoints points) {

		@PostMapping("/points/{customer}")
		void add(@PathVariable String customer) {
			this.points.add(customer, 1);
		}

		@GetMapping("/points")
		List<Long> read(@RequestParam int from, @RequestParam int to) {
			return this.points.ofEach(IntStream.range(from, to).mapToObj((number) -> "c" + number).toList());
		}

	}

}
