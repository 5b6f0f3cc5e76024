package dev.viewstamped.sample.config.security;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link ConfiguredUsers}.
 */
class ConfiguredUsersTests {

	@ParameterizedTest
	@ValueSource(strings = { "", "hunter2", "{noop}", "{bcrypt}hunter2", "{MD5}hunter2", "{noop}${NO_SUCH_VARIABLE}" })
	void badPasswordFailsWithoutBeingQuoted(String password) {
		assertThatExceptionOfType(FailureAnalyzedException.class).isThrownBy(() -> users(password, List.of("reader:*")))
			.satisfies(
					(ex) -> assertThat(ex.analysis().getDescription()).contains("config.security.users.alice.password")
						.doesNotContain("hunter2"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "reader", "admin:*", "reader:", "editor:shop,reader:shop*", "monitor:shop" })
	void badRoleFails(String roles) {
		assertThatExceptionOfType(FailureAnalyzedException.class)
			.isThrownBy(() -> users("{noop}a", List.of(StringUtils.commaDelimitedListToStringArray(roles))))
			.satisfies(
					(ex) -> assertThat(ex.analysis().getDescription()).contains("config.security.users.alice.roles"));
	}

	@Test
	void digestOfAPasswordVerifiesItButDoesNotReplaceIt() {
		String digest = "5e884898da28047151d0e56f8dc6292773603d0d6aabbdd62a11ef721d1542d8";
		AuthenticationProvider provider = users("{SHA-256}" + digest, List.of("monitor")).authenticationProvider();
		assertThat(provider.authenticate(new UsernamePasswordAuthenticationToken("alice", "password"))).isNotNull();
		assertThatExceptionOfType(AuthenticationException.class)
			.isThrownBy(() -> provider.authenticate(new UsernamePasswordAuthenticationToken("alice", digest)));
	}

	@Test
	void usersAreBoundFromEnvironmentVariables() {
		MockEnvironment environment = new MockEnvironment();
		environment.getPropertySources()
			.addFirst(new SystemEnvironmentPropertySource("systemEnvironment",
					Map.of("CONFIG_SECURITY_USERS_ALICE_PASSWORD", "{noop}a", "CONFIG_SECURITY_USERS_ALICE_ROLES",
							"editor:shop, monitor")));
		assertThat(AccessMode.of(environment)).isEqualTo(AccessMode.AUTHENTICATED);
		assertThat(Binder.get(environment).bindOrCreate("config.security", AccessProperties.class).users())
			.containsEntry("alice", new AccessProperties.User("{noop}a", List.of("editor:shop", "monitor")));
	}

	@Test
	void correctPasswordIsVerifiedAgainstItsHashOnce() {
		PasswordEncoder slow = mock();
		given(slow.matches("right", "hash")).willReturn(true);
		PasswordEncoder caching = new CachingPasswordEncoder(slow);
		for (int i = 0; i < 3; i++) {
			assertThat(caching.matches("right", "hash")).isTrue();
			assertThat(caching.matches("wrong", "hash")).isFalse();
			assertThat(caching.matches("right", "another hash")).isFalse();
		}
		then(slow).should().matches("right", "hash");
	}

	private static ConfiguredUsers users(String password, List<String> roles) {
		return new ConfiguredUsers(Map.of("alice", new AccessProperties.User(password, roles)));
	}

}
