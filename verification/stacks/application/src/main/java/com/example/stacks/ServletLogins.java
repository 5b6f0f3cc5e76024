package com.example.stacks;

import java.security.Principal;

import com.example.logins.TokenRefresh;

import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.oauth2.client.OAuth2AuthorizedClient;
import org.springframework.security.oauth2.client.annotation.RegisteredOAuth2AuthorizedClient;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** Logins as an application with one instance would configure them. */
@RestController
@ConditionalOnBooleanProperty("logins")
@ConditionalOnWebApplication(type = Type.SERVLET)
public class ServletLogins {

	@Bean
	SecurityFilterChain security(HttpSecurity http) {
		return http
			.authorizeHttpRequests((requests) -> requests.requestMatchers("/actuator/**", "/vr/**")
				.permitAll()
				.anyRequest()
				.authenticated())
			.csrf((csrf) -> csrf.ignoringRequestMatchers("/ott/generate", "/login/ott", "/vr/**"))
			.oauth2Login(Customizer.withDefaults())
			.oidcLogout((logout) -> logout.backChannel(Customizer.withDefaults()))
			.oneTimeTokenLogin((login) -> login.tokenGenerationSuccessHandler(
					(request, response, token) -> response.getWriter().print(token.getTokenValue())))
			.build();
	}

	@Bean
	UserDetailsService users() {
		return (name) -> User.withUsername(name).password("{noop}unused").build();
	}

	@GetMapping("/me")
	String me(Principal user) {
		return user.getName();
	}

	@GetMapping("/api/me")
	String relay(@RegisteredOAuth2AuthorizedClient("idp") OAuth2AuthorizedClient client) {
		return RestClient.create()
			.get()
			.uri(client.getClientRegistration().getProviderDetails().getUserInfoEndpoint().getUri())
			.headers((headers) -> headers.setBearerAuth(client.getAccessToken().getTokenValue()))
			.retrieve()
			.body(String.class);
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnBooleanProperty("logins.refresh-once")
	@ConditionalOnWebApplication(type = Type.SERVLET)
	@Import(TokenRefresh.class)
	static class RefreshOnce {

	}

}
