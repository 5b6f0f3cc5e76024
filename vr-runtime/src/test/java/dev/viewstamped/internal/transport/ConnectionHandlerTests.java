package dev.viewstamped.internal.transport;

import org.junit.jupiter.api.Test;

import org.springframework.web.socket.CloseStatus;

import static org.assertj.core.api.Assertions.assertThat;

class ConnectionHandlerTests {

	@Test
	void closeIsDescribedInWords() {
		assertThat(ConnectionHandler.describe(CloseStatus.NORMAL)).isEqualTo("closed normally by the remote side");
		assertThat(ConnectionHandler.describe(CloseStatus.GOING_AWAY))
			.isEqualTo("closed by the remote side, for example to shut down");
		assertThat(ConnectionHandler.describe(CloseStatus.NO_CLOSE_FRAME)).isEqualTo("connection closed unexpectedly");
		assertThat(ConnectionHandler.describe(CloseStatus.POLICY_VIOLATION))
			.isEqualTo("closed by the remote side with code 1008");
	}

}
