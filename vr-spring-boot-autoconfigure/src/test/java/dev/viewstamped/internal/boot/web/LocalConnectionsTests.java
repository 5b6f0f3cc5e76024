package dev.viewstamped.internal.boot.web;

import dev.viewstamped.internal.web.ServletExchange;
import jakarta.servlet.http.HttpServletRequestWrapper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(OutputCaptureExtension.class)
class LocalConnectionsTests {

	private final LocalConnections connections = new LocalConnections(true);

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
	void remoteConnectionIsRejectedAndRemedyIsLoggedOnce(CapturedOutput output) throws Exception {
		this.request.setRemoteAddr("192.0.2.7");
		assertThat(isAccepted()).isFalse();
		assertThat(isAccepted()).isFalse();

		assertThat(output).containsOnlyOnce("Refused a connection from 192.0.2.7")
			.contains("'vr.transport.secret'", "'vr.transport.trusted-network=true'");
	}

	@Test
	@Tag("slow")
	void connectionWithSpoofedLocalAddressIsRejected() throws Exception {
		this.request.setLocalAddr("192.0.2.1");
		this.request.setAttribute("org.apache.tomcat.request.forwarded", true);
		assertThat(isAccepted()).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "Forwarded", "X-Forwarded-For", "X-Forwarded-Host", "X-Real-IP", "Via", "Origin" })
	void connectionOfAProxyOrABrowserIsRejected(String header) throws Exception {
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
		return this.connections.permits(new ServletExchange(wrapper, this.response));
	}

}
