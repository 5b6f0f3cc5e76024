package com.example.slice;

import java.util.stream.Stream;

import com.example.slice.SliceComponents.Alarms;
import com.example.slice.SliceComponents.Ballast;
import com.example.slice.SliceComponents.Bell;
import com.example.slice.SliceComponents.Ringer;
import com.example.slice.SliceComponents.Secret;
import com.example.slice.SliceComponents.Unrelated;
import com.example.slice.SliceComponents.Vault;
import dev.viewstamped.Command;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.GroupMonitor;
import dev.viewstamped.GroupReadyEvent;
import dev.viewstamped.GroupStatus;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.VrOperations;
import dev.viewstamped.test.VrTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.ComponentScan.Filter;
import org.springframework.context.annotation.FilterType;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the beans and the configuration of a {@link VrTest}.
 */
@ExtendWith(OutputCaptureExtension.class)
class VrTestTests {

	@Nested
	@VrTest(handlers = { Vault.class, Seed.class },
			properties = { "greeting=hello", "vr.members=shop1:8080,shop2:8080,shop3:8080", "vr.mode=client",
					"vr.embedded.replicas=3", "vr.storage.mode=durable", "vr.bootstrap=never",
					"spring.main.web-application-type=servlet" })
	@Import(Imported.class)
	class Named {

		@Autowired
		private ApplicationContext context;

		@Autowired
		private VrOperations vr;

		@AfterEach
		void logOut() {
			SecurityContextHolder.clearContext();
		}

		@Test
		void containsOnlyWhatTheTestNames() {
			assertThat(this.context).isNotInstanceOf(WebApplicationContext.class);
			assertThat(this.context.getEnvironment().getProperty("greeting")).isEqualTo("hello");
			assertThat(Stream.of(Vault.class, Seed.class, Imported.class))
				.allMatch((type) -> this.context.getBeanNamesForType(type).length == 1);
			assertThat(Stream.of(Alarms.class, Ringer.class, Unrelated.class))
				.allMatch((type) -> this.context.getBeanNamesForType(type).length == 0);
		}

		@Test
		void isAGroupOfOneThatLogsNoWarning(CapturedOutput output) {
			GroupStatus status = this.context.getBean(GroupMonitor.class).status();
			assertThat(status.isPrimary()).isTrue();
			assertThat(status.replica().members()).hasSize(1);
			// A busy machine can cause warnings about pauses
			assertThat(output.getAll().lines()).filteredOn((line) -> !line.matches(".*\\d ms.*"))
				.noneMatch((line) -> line.contains("WARN") || line.contains("ERROR"));
		}

		@Test
		void stateIsEmptyAlsoAfterASeed() {
			assertThat(this.vr.query(new IsSeeded())).isFalse();
		}

		@Test
		void appliesMethodSecurityAndInterceptors() {
			SecurityContextHolder.getContext()
				.setAuthentication(new TestingAuthenticationToken("bob", "", "ROLE_USER"));
			assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> this.vr.query(new Secret()));
			SecurityContextHolder.getContext()
				.setAuthentication(new TestingAuthenticationToken("ann", "", "ROLE_ADMIN"));
			assertThat(this.vr.query(new Secret())).isEqualTo("acme");
		}

	}

	@Nested
	@VrTest(excludeFilters = @Filter(type = FilterType.ASSIGNABLE_TYPE, classes = Ballast.class))
	@MockitoBean(types = Bell.class)
	class Unnamed {

		@Test
		void containsAllHandlersAndListeners(@Autowired ApplicationContext context) {
			assertThat(Stream.of(Alarms.class, Ringer.class, Vault.class))
				.allMatch((type) -> context.getBeanNamesForType(type).length == 1);
			assertThat(Stream.of(Ballast.class, Unrelated.class))
				.allMatch((type) -> context.getBeanNamesForType(type).length == 0);
		}

	}

	record Sow() implements Command<Void> {
	}

	record IsSeeded() implements Query<Boolean> {
	}

	/**
	 * Not a component.
	 */
	static class Seed {

		private final ReplicatedValue<Boolean> seeded;

		private final VrOperations vr;

		Seed(ReplicatedState state, VrOperations vr) {
			this.seeded = state.value("seeded", Boolean.class, false);
			this.vr = vr;
		}

		@EventListener(GroupReadyEvent.class)
		void whenReady() {
			this.vr.execute(new Sow());
		}

		@ReplicatedCommand
		void sow(Sow command) {
			this.seeded.set(true);
		}

		@ReplicatedQuery
		boolean isSeeded(IsSeeded query) {
			return this.seeded.get();
		}

	}

	static class Imported {

	}

}
