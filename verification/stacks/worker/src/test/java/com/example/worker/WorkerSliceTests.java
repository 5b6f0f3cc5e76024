package com.example.worker;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.test.VrTest;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests {@link VrTest} in an application that has no web server on its class path.
 */
@VrTest
class WorkerSliceTests {

	@Test
	void groupServes(@Autowired GroupMonitor monitor) {
		assertThat(monitor.status().available()).isTrue();
	}

	@SpringBootApplication
	static class Application {

	}

}
