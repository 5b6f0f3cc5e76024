package dev.viewstamped.internal.transport;

import org.junit.jupiter.api.Tag;

/**
 * Runs the inherited tests against the web server's own WebSocket support, which is the
 * fallback when connections cannot be taken over.
 */
@Tag("thorough")
class WebServerHostileConnectionTests extends HostileConnectionTests {

	@Override
	boolean takesOver() {
		return false;
	}

}
