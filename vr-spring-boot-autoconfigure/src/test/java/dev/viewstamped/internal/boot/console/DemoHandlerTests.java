package dev.viewstamped.internal.boot.console;

import dev.viewstamped.internal.web.ServletExchange;
import jakarta.servlet.http.HttpServletRequestWrapper;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

import static org.assertj.core.api.Assertions.assertThat;

class DemoHandlerTests {

	@ParameterizedTest
	@CsvSource(textBlock = """
			127.0.0.1,       localhost:8080,         Accept,           true
			0:0:0:0:0:0:0:1, [::1]:8080,             Accept,           true
			192.0.2.1,       localhost:8080,         Accept,           false
			127.0.0.1,       localhost.example:8080, Accept,           false
			127.0.0.1,       127.0.0.1.example,      Accept,           false
			127.0.0.1,       localhost:8080,         Forwarded,        false
			127.0.0.1,       localhost:8080,         X-Forwarded-Host, false
			""")
	void onlyDirectRequestsOfThisMachineAreFromLoopback(String remoteAddress, String host, String header,
			boolean loopback) {
		MockHttpServletRequest request = new MockHttpServletRequest();
		request.setRemoteAddr(remoteAddress);
		request.addHeader("Host", host);
		request.addHeader(header, "*/*");
		assertThat(DemoHandler.isFromLoopback(new ServletExchange(new HttpServletRequestWrapper(request) {

			@Override
			public String getRemoteAddr() {
				return "127.0.0.1";
			}

		}, new MockHttpServletResponse()))).isEqualTo(loopback);
	}

}
