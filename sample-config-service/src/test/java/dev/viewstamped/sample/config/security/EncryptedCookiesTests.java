package dev.viewstamped.sample.config.security;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

import com.nimbusds.jwt.JWTClaimsSet;
import jakarta.servlet.http.Cookie;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.security.core.AuthenticationException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link EncryptedCookies}.
 */
class EncryptedCookiesTests {

	private final Clock clock = mock();

	private final EncryptedCookies cookies = new EncryptedCookies("secret", this.clock);

	private final MockHttpServletRequest request = new MockHttpServletRequest();

	private final MockHttpServletResponse response = new MockHttpServletResponse();

	@BeforeEach
	void setUp() {
		given(this.clock.instant()).willReturn(Instant.EPOCH);
	}

	@Test
	void cookieIsValidOnlyWithItsNameAndSecretUntilItExpires() {
		write("alice");
		String value = this.response.getCookies()[0].getValue();
		this.request.setCookies(new Cookie("a", value), new Cookie("b", value), new Cookie("c", "damaged"));
		assertThat(this.cookies.read("a", this.request)).map(JWTClaimsSet::getSubject).contains("alice");
		assertThat(this.cookies.read("b", this.request)).isEmpty();
		assertThat(this.cookies.read("c", this.request)).isEmpty();
		assertThat(new EncryptedCookies("another", this.clock).read("a", this.request)).isEmpty();
		given(this.clock.instant()).willReturn(Instant.EPOCH.plusSeconds(60));
		assertThat(this.cookies.read("a", this.request)).isEmpty();
	}

	@Test
	void cookieOverTlsIsSecure() {
		this.request.setSecure(true);
		write("alice");
		assertThat(this.response.getHeader("Set-Cookie")).startsWith("__Host-a=")
			.contains("Secure", "HttpOnly", "SameSite=Lax");
	}

	@Test
	void cookieThatBrowsersWouldDropIsRefused() {
		assertThatExceptionOfType(AuthenticationException.class).isThrownBy(() -> write("a".repeat(3000)))
			.withMessageContaining("fewer roles");
	}

	private void write(String subject) {
		this.cookies.write("a", new JWTClaimsSet.Builder().subject(subject), Duration.ofSeconds(60), this.request,
				this.response);
	}

}
