package com.example.shop;

import java.util.Optional;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;

@WebMvcTest(ShopController.class)
@Import(SecurityConfiguration.class)
class ShopControllerTests {

	@Autowired
	private MockMvcTester mvc;

	@MockitoBean
	private Prices prices;

	@Test
	void showsAPrice() {
		given(this.prices.find("tea")).willReturn(Optional.of(350L));
		assertThat(this.mvc.get().uri("/prices/tea")).hasBodyTextEqualTo("350");
	}

	@Test
	void requiresALogin() {
		assertThat(this.mvc.get().uri("/me")).hasRedirectedUrl("/login");
	}

}
