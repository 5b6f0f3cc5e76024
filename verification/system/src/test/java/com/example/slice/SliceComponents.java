package com.example.slice;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import dev.viewstamped.CallInterceptor;
import dev.viewstamped.CallerContext;
import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import jakarta.validation.constraints.NotBlank;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.stereotype.Component;

/**
 * The components of {@link SliceApplication}, which are more than any one slice needs.
 */
final class SliceComponents {

	/**
	 * Rings after the delay, and then the given number of times again.
	 */
	record SetAlarm(@NotBlank String name, Duration delay, int repeats) implements Command<Instant> {
	}

	record Ring(SetAlarm alarm) implements Command<Void> {
	}

	record Fill(int first, int count) implements Command<Long> {
	}

	record FindRings() implements Query<List<Rang>> {
	}

	record Rang(String name, Instant time) {
	}

	record Secret() implements Query<String> {
	}

	@Component
	static class Alarms {

		private final ReplicatedMap<Long, Rang> rings;

		Alarms(ReplicatedState state) {
			this.rings = state.map("rings", Long.class, Rang.class);
		}

		@ReplicatedCommand
		Instant set(SetAlarm alarm, CommandContext context) {
			context.schedule(context.time().plus(alarm.delay()), new Ring(alarm));
			return context.time();
		}

		@ReplicatedCommand
		void ring(Ring ring, CommandContext context) {
			SetAlarm alarm = ring.alarm();
			Rang rang = new Rang(alarm.name(), context.time());
			this.rings.put(context.opNumber(), rang);
			context.publish(rang);
			if (alarm.repeats() > 0) {
				set(new SetAlarm(alarm.name(), alarm.delay(), alarm.repeats() - 1), context);
			}
		}

		@ReplicatedQuery
		List<Rang> find(FindRings query) {
			return this.rings.entries().map(Map.Entry::getValue).toList();
		}

	}

	@Component
	static class Ballast {

		private final ReplicatedMap<String, Boolean> entries;

		Ballast(ReplicatedState state) {
			this.entries = state.map("ballast", String.class, Boolean.class);
		}

		@ReplicatedCommand
		long fill(Fill command) {
			for (int i = 0; i < command.count(); i++) {
				this.entries.put("x".repeat(1000) + (command.first() + i), true);
			}
			return this.entries.size();
		}

	}

	interface Bell {

		void notifyOne(Rang rang);

		void notifyEach(Rang rang);

	}

	@Component
	static class Ringer {

		private final Bell bell;

		Ringer(Bell bell) {
			this.bell = bell;
		}

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "ringer")
		void once(Rang rang) {
			this.bell.notifyOne(rang);
		}

		@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
		void everywhere(Rang rang) {
			this.bell.notifyEach(rang);
		}

	}

	@Component
	static class Vault {

		private final CallerContext caller;

		Vault(CallerContext caller) {
			this.caller = caller;
		}

		@ReplicatedQuery
		@PreAuthorize("hasRole('ADMIN')")
		String open(Secret query) {
			return this.caller.headers().get("tenant");
		}

	}

	@Component
	static class Tenants implements CallInterceptor {

		@Override
		public void addHeaders(Map<String, String> headers) {
			headers.put("tenant", "acme");
		}

	}

	@Component
	static class Unrelated {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableWebSecurity
	@EnableMethodSecurity
	static class Security {

		@Bean
		SecurityFilterChain filterChain(HttpSecurity http) {
			return http.build();
		}

		@Bean
		UserDetailsService users(Unrelated unrelated) {
			return new InMemoryUserDetailsManager();
		}

	}

}
