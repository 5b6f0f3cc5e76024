package dev.viewstamped.sample.comparison;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the sample with the real Config Server, using the same configuration. Both
 * receive the same requests, directly and through the unmodified client, and the
 * responses that differ are written to a table.
 */
@TestMethodOrder(OrderAnnotation.class)
class ConfigServerComparison {

	private static final ConfigFiles FILES = new ConfigFiles()
		.add("application", "default", "greeting", "all", "all", "1", "hosts[0]", "all", "hosts[1]", "all")
		.add("application", "dev", "greeting", "all dev", "all.dev", "1")
		.add("application", "eu", "greeting", "all eu", "all.eu", "1")
		.add("application", "prod", "greeting", "all prod")
		.add("orders", "default", "greeting", "orders", "hosts[0]", "orders", "url", "//${hosts[0]}/${port:80}")
		.add("orders", "dev", "greeting", "orders dev")
		.add("orders", "prod", "greeting", "orders prod")
		.add("orders", "a+b", "greeting", "orders a+b")
		.add("orders", "a@b", "greeting", "orders a@b")
		.add("orders", "eu-west", "greeting", "orders eu-west")
		.add("billing", "default", "greeting", "billing")
		.add("billing", "dev", "greeting", "billing dev")
		.add("billing service", "dev", "greeting", "billing service dev")
		.add("application-gateway", "default", "greeting", "application-gateway")
		.addYaml("gateway");

	private static final String[] PATHS = { "/orders/default", "/orders/prod", "/orders/dev,eu", "/orders/eu,dev",
			"/orders/default,dev", "/orders/dev,default", "/orders/dev,eu,dev", "/orders,billing/dev",
			"/billing,%20orders/dev", "/orders,billing,orders/dev", "/orders,application/dev", "/orders/a+b",
			"/orders/a@b", "/orders/eu-west", "/billing%20service/dev", "/team(_)orders/dev", "/orders/dev/feature(_)x",
			"/unknown/unknown", "/application/dev", "/application-gateway/dev", "/gateway/default", "/orders/dev,,eu",
			"/orders/a%20b", "/orders-dev.properties", "/orders-dev.yml", "/orders-dev.json", "/main/orders-dev.yml",
			"/gateway-default.properties", "/gateway-default.yml", "/gateway-default.json",
			"/orders,billing-dev,eu.yml", "/orders-eu-west.yml", "/orders.yml" };

	/**
	 * Paths with known differences. The real server rejects a profile that contains a
	 * space. It treats {@code orders-eu-west} as application {@code orders-eu} with
	 * profile {@code west}, and so omits the default properties of {@code orders}. It
	 * does not escape values in {@code .properties} files, so a two-line value becomes
	 * two properties.
	 */
	private static final Set<String> DIFFERENT = Set.of("/orders/a%20b", "/orders-eu-west.yml",
			"/gateway-default.properties");

	@TempDir
	private static Path directory;

	private static RealServer real;

	private static SampleGroup sample;

	@BeforeAll
	static void start() throws IOException {
		Path files = Files.createDirectory(directory.resolve("files"));
		FILES.write(files);
		real = new RealServer(files);
		sample = new SampleGroup(directory);
		sample.awaitReady();
		sample.write(FILES);
	}

	@AfterAll
	static void stop() {
		real.close();
		sample.close();
	}

	@Test
	@Order(1)
	void answersAreTheSame() throws IOException {
		Report report = new Report();
		for (String path : PATHS) {
			Answer expected = Answer.of(real.url(), path);
			Answer answer = Answer.of(sample.url(), path);
			report.add("`" + path + "`", expected, answer);
			if (DIFFERENT.contains(path)) {
				assertThat(answer).as(path).isNotEqualTo(expected);
			}
			else {
				assertThat(answer).as(path).isEqualTo(expected);
			}
		}
		clientFindsTheSame("--spring.application.name=orders");
		clientFindsTheSame("--spring.application.name=orders", "--spring.profiles.active=prod");
		clientFindsTheSame("--spring.application.name=orders", "--spring.profiles.active=dev,eu");
		clientFindsTheSame("--spring.application.name=orders", "--spring.profiles.active=a+b");
		clientFindsTheSame("--spring.cloud.config.name=orders,billing", "--spring.profiles.active=dev");
		clientFindsTheSame("--spring.application.name=billing service", "--spring.profiles.active=dev");
		clientFindsTheSame("--spring.application.name=gateway", "--spring.cloud.config.label=feature/x");
		report.write(Path.of(System.getProperty("comparison.report")));
	}

	private void clientFindsTheSame(String... arguments) throws IOException {
		Map<String, String> expected = start("configserver:" + real.url(), arguments);
		Map<String, String> found = start("configserver:" + sample.url(), arguments);
		assertThat(found).as(String.join(" ", arguments)).isEqualTo(expected);
	}

	private static Map<String, String> start(String location, String... arguments) throws IOException {
		return Client.start(directory.resolve("client"), location, FILES, arguments);
	}

	@Test
	@Order(2)
	void clientFindsItsConfigurationWithoutQuorum() throws IOException {
		String[] arguments = { "--spring.application.name=orders", "--spring.profiles.active=prod" };
		Map<String, String> before = start("configserver:" + sample.url(), arguments);
		sample.loseQuorum();
		assertThat(
				start("optional:configserver:",
						StringUtils.addStringToArray(arguments,
								"--spring.cloud.config.uri=" + sample.deadUrl() + "," + sample.url())))
			.isEqualTo(before);
	}

}
