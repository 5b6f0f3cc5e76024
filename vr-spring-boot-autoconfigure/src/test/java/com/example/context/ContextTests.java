package com.example.context;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import com.example.context.Notes.Note;

import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.AuthenticationException;

/**
 * Runs the examples in {@code docs/guide/context.md}, and verifies that they match their
 * source files.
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

	@ParameterizedTest
	@ValueSource(strings = { "Notes", "TenantInterceptor" })
	void exampleIsCodeThatRuns(String type) throws IOException {
		String source = Files.readString(Path.of("src/test/java/com/example/context", type + ".java"));
		assertThat(Files.readString(Path.of("../docs/guide/context.md")))
			.contains("```java\n" + source.substring(source.indexOf("\n@") + 1) + "```\n");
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
