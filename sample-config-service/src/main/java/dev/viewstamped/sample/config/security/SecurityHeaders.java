package dev.viewstamped.sample.config.security;

import java.util.List;

import org.springframework.http.HttpHeaders;
import org.springframework.security.web.header.HeaderWriterFilter;
import org.springframework.security.web.header.writers.DelegatingRequestMatcherHeaderWriter;
import org.springframework.security.web.header.writers.HstsHeaderWriter;
import org.springframework.security.web.header.writers.StaticHeadersWriter;

/**
 * Adds the headers that restrict what a browser does with a response.
 */
class SecurityHeaders extends HeaderWriterFilter {

	private static final String CONTENT_SECURITY_POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; "
			+ "img-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

	SecurityHeaders() {
		super(List.of(new StaticHeadersWriter("Content-Security-Policy", CONTENT_SECURITY_POLICY),
				new StaticHeadersWriter("X-Content-Type-Options", "nosniff"),
				new StaticHeadersWriter("X-Frame-Options", "DENY"),
				new StaticHeadersWriter("Referrer-Policy", "same-origin"),
				new StaticHeadersWriter("Cross-Origin-Resource-Policy", "same-origin"), new HstsHeaderWriter(false),
				new DelegatingRequestMatcherHeaderWriter(ApiFirewall::isForApi,
						new StaticHeadersWriter(HttpHeaders.CACHE_CONTROL, "no-store"))));
		// Writing them last would race with the thread that sends a stream
		setShouldWriteHeadersEagerly(true);
	}

}
