package dev.viewstamped.internal.boot.web;

import dev.viewstamped.internal.web.ServletExchange;
import jakarta.servlet.http.HttpServletRequestWrapper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

import static org.assertj.core.api.Assertions.assertThat;

class LocalConnectionsTests {

	private final MockHttpServletRequest request = new MockHttpServletRequest();

	private final MockHttpServletResponse response = new MockHttpServletResponse();

	@Test
	void localConnectionIsAccepted() throws Exception {
		for (String address : new String[] { "127.0.0.1", "0:0:0:0:0:0:0:1" }) {
			this.request.setRemoteAddr(address);
			assertThat(isAccepted()).isTrue();
		}
		this.request.setAttribute("org.apache.tomcat.request.forwarded", true);
		assertThat(isAccepted()).as("when forwarded headers are honored").isTrue();
	}

	@Test
	void remoteConnectionIsRejected() throws Exception {
		this.request.setRemoteAddr("192.0.2.7");
		assertThat(isAccepted()).isFalse();
	}

	@Test
	@Tag("slow")
	void connectionWithSpoofedLocalAddressIsRejected() throws Exception {
		this.request.setLocalAddr("192.0.2.1");
		this.request.setAttribute("org.apache.tomcat.request.forwarded", true);
		assertThat(isAccepted()).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "Forwarded", "X-Forwarded-For", "X-Forwarded-Host", "X-Real-IP", "Via" })
	void connectionOfAProxyIsRejected(String header) throws Exception {
		this.request.addHeader(header, "127.0.0.1");
		assertThat(isAccepted()).isFalse();
	}

	private boolean isAccepted() throws Exception {
		HttpServletRequestWrapper wrapper = new HttpServletRequestWrapper(this.request) {

			@Override
			public String getRemoteAddr() {
				return "127.0.0.1";
			}

		};
		return LocalConnections.isFromThisMachine(new ServletExchange(wrapper, this.response));
	}

}
