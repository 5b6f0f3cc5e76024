package com.example.demo;

import dev.viewstamped.test.EmbeddedVr;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the requests in {@code docs/getting-started.md}.
 */
@SpringBootTest
@EmbeddedVr
class EntriesControllerTests {

	@Test
	void entryIsServedOnceItWasPut(@Autowired WebApplicationContext context) {
		MockMvcTester mvc = MockMvcTester.from(context);
		assertThat(mvc.get().uri("/entries/colour")).hasStatus(HttpStatus.NOT_FOUND);
		assertThat(mvc.put().uri("/entries/colour").contentType(MediaType.TEXT_PLAIN).content("blue")).hasStatusOk();
		assertThat(mvc.get().uri("/entries/colour")).hasBodyTextEqualTo("blue");
	}

}
