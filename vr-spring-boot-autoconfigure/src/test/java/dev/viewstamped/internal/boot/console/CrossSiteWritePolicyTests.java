package dev.viewstamped.internal.boot.console;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.web.cors.CorsConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

class CrossSiteWritePolicyTests {

	@ParameterizedTest
	@CsvSource(textBlock = """
			POST,              ,                         , false
			POST,   same-origin, http://proxy.example,     false
			POST,   none,                                , false
			POST,   same-site,   http://vr.example:8081,   true
			DELETE, cross-site,  http://vr.example:8080,   true
			GET,    cross-site,  http://other.example,     false
			POST,              , http://vr.example:8080,   false
			POST,              , https://vr.example:8080,  false
			POST,              , http://vr.example:8081,   true
			POST,              , null,                     true
			POST,   cross-site,  https://admin.example,    false
			DELETE, cross-site,  https://admin.example,    true
			""")
	void refusesWritesOfOtherOriginsUnlessCorsAllowsThem(String method, @Nullable String site, @Nullable String origin,
			boolean refused) {
		CorsConfiguration cors = new CorsConfiguration();
		cors.addAllowedOrigin("https://admin.example");
		cors.addAllowedMethod("POST");
		MockHttpServletRequest request = new MockHttpServletRequest(method, "/actuator/vr/repair");
		request.addHeader("Host", "vr.example:8080");
		if (site != null) {
			request.addHeader("Sec-Fetch-Site", site);
		}
		if (origin != null) {
			request.addHeader("Origin", origin);
		}
		assertThat(new CrossSiteWritePolicy(cors).refuses(new ServletServerHttpRequest(request))).isEqualTo(refused);
	}

}
