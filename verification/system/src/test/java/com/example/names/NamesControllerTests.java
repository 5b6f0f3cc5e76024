package com.example.names;

import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;

import static org.assertj.core.api.Assertions.assertThat;

class NamesControllerTests {

	@Test
	void nameBelongsToTheUserOfTheSubscription() {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class))
			.withUserConfiguration(NamesController.class)
			.run((context) -> {
				NamesController names = context.getBean(NamesController.class);
				assertThat(names.owner("tea").blockOptional()).isEmpty();
				names.claim("tea")
					.contextWrite(ReactiveSecurityContextHolder
						.withAuthentication(new TestingAuthenticationToken("ann", "", "ROLE_USER")))
					.block();
				assertThat(names.owner("tea").block()).isEqualTo("ann");
			});
	}

}
