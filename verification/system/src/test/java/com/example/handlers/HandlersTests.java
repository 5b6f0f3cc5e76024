package com.example.handlers;

import java.net.URI;

import com.example.handlers.Fees.ChargeFee;
import dev.viewstamped.VrOperations;
import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Runs the examples in {@code docs/guide/handlers.md}.
 */
class HandlersTests {

	private static EmbeddedVrCluster cluster;

	@BeforeAll
	static void start() {
		cluster = EmbeddedVrCluster.of(HandlersApplication.class)
			.size(1)
			.property("vr.transport.trusted-network", true)
			.property("vr.group", "bank")
			.build();
		cluster.start();
		cluster.awaitReady();
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@Test
	void controllersSendCommands() {
		assertThat(bean(AccountController.class).deposit("ann", 500)).isEqualTo(500);
		assertThat(bean(FeeController.class).charge("ann").join()).isEqualTo(400);
		assertThat(bean(Accounts.class).balance("ann")).isEqualTo(400);
	}

	@Test
	void joinedCallsFailTogether() {
		assertThatThrownBy(() -> bean(Transfers.class).transfer("poor", "rich", 5, null))
			.hasMessageContaining("would be overdrawn");
		assertThat(bean(Accounts.class).balance("rich")).isZero();
	}

	@Test
	void openingBalanceIsAddedOnce() {
		bean(OpeningBalance.class).initialize();
		bean(OpeningBalance.class).initialize();
		assertThat(bean(Accounts.class).balance("bank")).isEqualTo(1_000_000);
	}

	@Test
	void implementationIsPreferredToTheImportedProxy() {
		assertThat(bean(Transfers.class)).isInstanceOf(TransferService.class);
	}

	@Test
	void clientCallsAnInterfaceABeanAndARecord() {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, VrAutoConfiguration.class))
			.withUserConfiguration(ClientConfiguration.class, Accounts.class)
			.withPropertyValues("vr.mode=client", "vr.group=bank",
					"vr.members=" + URI.create(cluster.baseUrl(0)).getAuthority())
			.run((client) -> {
				client.getBean(Accounts.class).add("bob", 300);
				assertThat(client.getBean(Transfers.class).transfer("bob", "eve", 100, "rent")).isNotNull();
				assertThat(client.getBean(VrOperations.class).execute(new ChargeFee("bob", 1))).isEqualTo(199);
				assertThat(bean(Accounts.class).balance("eve")).isEqualTo(100);
			});
	}

	private static <T> T bean(Class<T> type) {
		return cluster.replica(0).getBean(type);
	}

}
