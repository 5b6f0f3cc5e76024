package com.example.context;

import com.example.context.Notes.Note;
import dev.viewstamped.VrOperations;
import dev.viewstamped.test.EmbeddedVr;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.authentication.RememberMeAuthenticationToken;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Runs the examples in {@code docs/guide/handlers.md}.
 */
@SpringBootTest
@EmbeddedVr
class ContextTests {

	@Autowired
	private Notes notes;

	@Autowired
	private VrOperations vr;

	@AfterEach
	void clear() {
		SecurityContextHolder.clearContext();
		RequestContextHolder.resetRequestAttributes();
	}

	@Test
	void noteHasItsAuthorAndBelongsToATenant() {
		logIn(new TestingAuthenticationToken("ann", "", "ROLE_AUTHOR"));
		visit("a.example.com");
		this.notes.write("plan", "Ship it");
		assertThat(this.notes.find("plan")).contains(new Note("Ship it", "ann"));
		assertThat(this.vr.read(() -> this.notes.find("plan"))).contains(new Note("Ship it", "ann"));
		visit("b.example.com");
		assertThat(this.notes.find("plan")).isEmpty();
	}

	@Test
	void rememberedUserMayReadButNotWrite() {
		logIn(new RememberMeAuthenticationToken("key", "ann", AuthorityUtils.createAuthorityList("ROLE_AUTHOR")));
		assertThat(this.notes.find("other")).isEmpty();
		assertThatExceptionOfType(AccessDeniedException.class).isThrownBy(() -> this.notes.write("other", "Text"));
	}

	@Test
	void anonymousUserAndNoUserMayNotRead() {
		assertThatExceptionOfType(AuthenticationException.class).isThrownBy(() -> this.notes.find("plan"));
		logIn(new AnonymousAuthenticationToken("key", "guest", AuthorityUtils.createAuthorityList("ROLE_ANONYMOUS")));
		assertThatExceptionOfType(AccessDeniedException.class).isThrownBy(() -> this.notes.find("plan"));
	}

	private static void logIn(Authentication token) {
		SecurityContextHolder.getContext().setAuthentication(token);
	}

	private static void visit(String host) {
		MockHttpServletRequest request = new MockHttpServletRequest();
		request.setServerName(host);
		RequestContextHolder.setRequestAttributes(new ServletRequestAttributes(request));
	}

}
