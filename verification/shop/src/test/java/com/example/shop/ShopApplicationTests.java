package com.example.shop;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.security.test.context.support.WithMockUser;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestBuilders.formLogin;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.security.test.web.servlet.response.SecurityMockMvcResultMatchers.authenticated;

/**
 * Like the other tests of this module, these run unchanged with and without the starter.
 */
@SpringBootTest
@AutoConfigureMockMvc
class ShopApplicationTests {

	@Autowired
	private MockMvcTester mvc;

	@Test
	void logsIn() {
		assertThat(this.mvc.perform(formLogin().user("alice").password("secret"))).hasRedirectedUrl("/")
			.matches(authenticated());
	}

	@Test
	@WithMockUser
	void cachesAPriceUntilItChanges(@Autowired Products products) {
		products.save(new Product("tea", 350));
		assertThat(this.mvc.get().uri("/prices/tea")).hasBodyTextEqualTo("350");
		products.deleteAll();
		assertThat(this.mvc.get().uri("/prices/tea")).hasBodyTextEqualTo("350");
		assertThat(this.mvc.put().uri("/prices/tea?price=400").with(csrf())).hasStatusOk();
		assertThat(this.mvc.get().uri("/prices/tea")).hasBodyTextEqualTo("400");
	}

}
