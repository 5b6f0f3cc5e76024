package dev.viewstamped.embedded;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Properties;

import dev.viewstamped.Command;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.Query;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.info.BuildProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that a command and a query added by a release work as soon as the first replica
 * runs that release, and that an operator can request an upgrade of the group's versions
 * immediately.
 */
@Tag("slow")
@Timeout(120)
@Tag("thorough")
class NewCommandTests {

	private static final String NEW = "1.10";

	/** The release that newly started replicas run. */
	private static volatile String release = "1.9";

	@Test
	void newCommandWorksOnFirstUpgradedReplica() {
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(CounterApplication.class)
			.property("vr.timing.request-timeout", "30s")
			.timeout(Duration.ofSeconds(60))
			.build()) {
			cluster.start();
			assertThat(operations(cluster, 0).execute(new Add(1))).isEqualTo(1);
			assertThatExceptionOfType(CommandRejectedException.class)
				.isThrownBy(() -> operations(cluster, 0).execute(new Twice()))
				.satisfies(
						(ex) -> assertThat(ex.getReason()).isEqualTo(CommandRejectedException.Reason.UNKNOWN_COMMAND));
			release = NEW;
			int memberId = (cluster.primary() + 1) % cluster.size();
			cluster.kill(memberId);
			cluster.restart(memberId);
			assertThat(operations(cluster, memberId).execute(new Twice())).isEqualTo(2);
			assertThat(operations(cluster, memberId).query(new Half(), ReadOptions.linearizable())).isEqualTo(1);
			assertThat(operations(cluster, (memberId + 1) % cluster.size()).execute(new Add(1))).isEqualTo(3);
			cluster.awaitReady();
			assertNeedsNoUpgrade(cluster.replica(memberId).getBean(VrNode.class));
		}
	}

	private static void assertNeedsNoUpgrade(VrNode node) {
		assertThat(versions(node)).isEqualTo(new Versions(Versions.NEWEST_PROTOCOL, 0));
		OperatorReply reply = node.operate(OperatorCommand.UPGRADE, 0, List.of(), Duration.ofSeconds(30)).join();
		assertThat(reply.message()).isEqualTo("The group has agreed on protocol " + Versions.NEWEST_PROTOCOL + ".");

	}

	private static Versions versions(VrNode node) {
		return Objects.requireNonNull(node.report().replica()).membership().versions();
	}

	private static VrOperations operations(EmbeddedVrCluster cluster, int memberId) {
		return cluster.replica(memberId).getBean(VrOperations.class);
	}

	record Add(int count) implements Command<Integer> {

	}

	record Twice() implements Command<Integer> {

	}

	record Half() implements Query<Integer> {

	}

	static class Counter {

		final ReplicatedValue<Integer> count;

		Counter(ReplicatedState state) {
			this.count = state.value("count", Integer.class, 0);
		}

		@ReplicatedCommand
		int add(Add command) {
			this.count.set(this.count.get() + command.count());
			return this.count.get();
		}

	}

	static class NewCounter extends Counter {

		NewCounter(ReplicatedState state) {
			super(state);
		}

		@ReplicatedCommand
		int twice(Twice command) {
			this.count.set(2 * this.count.get());
			return this.count.get();
		}

		@ReplicatedQuery
		int half(Half query) {
			return this.count.get() / 2;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class CounterApplication {

		@Bean
		Counter counter(ReplicatedState state) {
			return release.equals(NEW) ? new NewCounter(state) : new Counter(state);
		}

		@Bean
		BuildProperties buildProperties() {
			Properties build = new Properties();
			build.setProperty("version", release);
			return new BuildProperties(build);
		}

	}

}
