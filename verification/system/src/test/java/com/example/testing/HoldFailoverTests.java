package com.example.testing;

import dev.viewstamped.test.EmbeddedVrCluster;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class HoldFailoverTests {

	@Test
	void holdSurvivesACrashOfThePrimary() {
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(TestingApplication.class).size(3).build()) {
			cluster.start();
			cluster.replica(0).getBean(SeatHolds.class).hold("C3", "cy");

			cluster.kill(cluster.primary());

			SeatHolds survivor = cluster.replica(cluster.primary()).getBean(SeatHolds.class);
			assertThat(survivor.holder("C3")).contains("cy");
		}
	}

}
