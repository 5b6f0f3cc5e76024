package com.example;

import com.example.Application.Add;
import dev.viewstamped.VrOperations;
import org.junit.jupiter.api.Test;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

class ApplicationTests {

	@Test
	void threeReplicasExecuteCommands() {
		assertThat(SpringBootVersion.getVersion()).isEqualTo(System.getProperty("spring-boot.version"));
		try (ConfigurableApplicationContext context = SpringApplication.run(Application.class, "--server.port=0",
				"--vr.embedded.replicas=3")) {
			VrOperations vr = context.getBean(VrOperations.class);
			assertThat(vr.execute(new Add(2))).isEqualTo(2);
			assertThat(vr.execute(new Add(3))).isEqualTo(5);
		}
	}

}
