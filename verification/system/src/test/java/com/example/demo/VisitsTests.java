package com.example.demo;

import java.util.Base64;

import dev.viewstamped.test.EmbeddedVr;
import jakarta.servlet.Filter;
import jakarta.servlet.http.Cookie;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.Session;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the example in {@code docs/guide/sessions.md}.
 */
@SpringBootTest
@EmbeddedVr
class VisitsTests {

	private final MockMvcTester mvc;

	VisitsTests(@Autowired WebApplicationContext context,
			@Autowired @Qualifier("springSessionRepositoryFilter") Filter sessions) {
		this.mvc = MockMvcTester.from(context, (builder) -> builder.addFilters(sessions).build());
	}

	@Test
	void visitsAreCountedUntilTheUserIsLoggedOutEverywhere(@Autowired FindByIndexNameSessionRepository<?> sessions) {
		MvcTestResult first = this.mvc.post().uri("/visits").exchange();
		assertThat(first).hasBodyTextEqualTo("1");
		Cookie cookie = first.getResponse().getCookie("SESSION");
		assertThat(this.mvc.post().uri("/visits").cookie(cookie)).hasBodyTextEqualTo("2");
		logIn(sessions, new String(Base64.getDecoder().decode(cookie.getValue())));
		assertThat(this.mvc.delete().uri("/users/ann/sessions")).hasStatusOk();
		assertThat(this.mvc.post().uri("/visits").cookie(cookie)).hasBodyTextEqualTo("1");
	}

	private static <S extends Session> void logIn(FindByIndexNameSessionRepository<S> sessions, String id) {
		S session = sessions.findById(id);
		session.setAttribute(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, "ann");
		sessions.save(session);
	}

}
