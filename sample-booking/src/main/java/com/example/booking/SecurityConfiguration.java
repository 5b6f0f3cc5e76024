package com.example.booking;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.core.userdetails.UsernameNotFoundException;
import org.springframework.security.crypto.factory.PasswordEncoderFactories;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.security.web.SecurityFilterChain;

/**
 * Form login with remember-me. The rules for access are on the handlers.
 */
@Configuration(proxyBeanMethods = false)
@EnableMethodSecurity
class SecurityConfiguration {

	@Bean
	SecurityFilterChain filterChain(HttpSecurity http, @Value("${booking.remember-me-key}") String key) {
		return http
			.authorizeHttpRequests((requests) -> requests.requestMatchers("/actuator/health/**", "/error")
				.permitAll()
				.requestMatchers("/csrf", "/customers", "/shows/**", "/orders/**")
				.permitAll()
				.anyRequest()
				.denyAll())
			.formLogin(Customizer.withDefaults())
			.rememberMe((rememberMe) -> rememberMe.key(key))
			.build();
	}

	@Bean
	UserDetailsService userDetailsService(Customers customers) {
		return (name) -> customers.find(name)
			.map((customer) -> User.withUsername(name).password(customer.passwordHash()).roles("CUSTOMER").build())
			.orElseThrow(() -> UsernameNotFoundException.fromUsername(name));
	}

	@Bean
	PasswordEncoder passwordEncoder() {
		return PasswordEncoderFactories.createDelegatingPasswordEncoder();
	}

}
