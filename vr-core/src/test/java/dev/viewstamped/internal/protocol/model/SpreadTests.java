package dev.viewstamped.internal.protocol.model;

import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class SpreadTests {

	@Test
	void widerDomainsCountFirst() {
		assertThat(named("a/1", "b/1", "c/1")).isGreaterThan(named("a/1", "a/2", "c/1"));
		assertThat(named("a/1", "a/2", "c/1")).isGreaterThan(named("a/1", "a/1", "c/1"));
		assertThat(named("a/1", "a/1", "b/1", "b/2", "c/1")).isGreaterThan(named("a/1", "a/2", "a/3", "b/1", "c/1"));
	}

	@Test
	void majorityInOneDomainIsWorseThanAsManyPairsWithout() {
		assertThat(named("a", "a", "a", "b", "b", "b", "c")).isGreaterThan(named("a", "a", "a", "a", "b", "c", "d"));
	}

	@Test
	void nodesCountIfTheZoneIsUnknown() {
		assertThat(named("/1", "/2", "/3")).isGreaterThan(named("/1", "/1", "/3"))
			.isEqualByComparingTo(named("", "", ""));
	}

	@Test
	void addressesBreakTies() {
		assertThat(at("10.0.1.5", "10.0.2.5", "10.0.3.5")).isGreaterThan(at("10.0.1.5", "10.0.1.200", "10.0.3.5"));
		assertThat(at("[fd00:1::1]", "[fd00:2::1]")).isGreaterThan(at("[fd00:1::1]", "[fd00:1:0:0:0:0:0:2]"));
		assertThat(at("pod-1", "pod-2")).isEqualByComparingTo(at("pod-1", "999.0.0.1"));
		assertThat(Spread.of(List.of(new Placement("a", "10.0.0.1:1"), new Placement("b", "10.0.0.2:1"))))
			.isGreaterThan(Spread.of(List.of(new Placement("a", "10.0.0.1:1"), new Placement("a", "200.0.0.1:1"))));
	}

	@Test
	void narrowestDomainOfTheMajorityIsNamed() {
		assertThat(Spread.domainOfMajority(placements("a/1", "a/1", "a/2"))).isEqualTo("a/1");
		assertThat(Spread.domainOfMajority(placements("a/1", "a/2", "b/1"))).isEqualTo("a");
		assertThat(Spread.domainOfMajority(placements("/1", "/2", ""))).isNull();
		assertThat(Spread.domainOfMajority(placements("a/1"))).isNull();
	}

	private static Spread named(String... locations) {
		return Spread.of(placements(locations));
	}

	private static List<Placement> placements(String... locations) {
		return Stream.of(locations).map((location) -> new Placement(location, "host:1")).toList();
	}

	private static Spread at(String... hosts) {
		return Spread.of(Stream.of(hosts).map((host) -> new Placement("", host + ":8080")).toList());
	}

}
