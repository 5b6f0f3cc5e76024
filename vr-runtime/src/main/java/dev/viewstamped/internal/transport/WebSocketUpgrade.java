package dev.viewstamped.internal.transport;

import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.random.RandomGenerator;

import dev.viewstamped.internal.transport.http.HttpHead;
import dev.viewstamped.internal.transport.websocket.WebSocketInput;

import org.springframework.http.HttpHeaders;
import org.springframework.util.StringUtils;

/**
 * The opening handshake of a WebSocket connection (RFC 6455 §4). An instance performs the
 * client side, and static methods support the server side.
 */
final class WebSocketUpgrade {

	private static final String SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

	private static final int KEY_BYTES = 16;

	private static final String SWITCHING_PROTOCOLS = "101";

	private final URI endpoint;

	private final String key;

	WebSocketUpgrade(URI endpoint, RandomGenerator random) {
		this.endpoint = endpoint;
		byte[] nonce = new byte[KEY_BYTES];
		random.nextBytes(nonce);
		this.key = Base64.getEncoder().encodeToString(nonce);
	}

	ByteBuffer request() {
		String request = """
				GET %s HTTP/1.1
				Host: %s
				Upgrade: websocket
				Connection: Upgrade
				Sec-WebSocket-Key: %s
				Sec-WebSocket-Version: 13

				""".formatted(path(), host(this.endpoint), this.key);
		return ByteBuffer.wrap(request.replace("\n", "\r\n").getBytes(StandardCharsets.US_ASCII));
	}

	/**
	 * Return the value of the Host header. Host names may contain underscores, but Tomcat
	 * rejects them in this header.
	 */
	static String host(URI endpoint) {
		return endpoint.getRawAuthority().replace('_', '-');
	}

	private String path() {
		String path = StringUtils.hasLength(this.endpoint.getRawPath()) ? this.endpoint.getRawPath() : "/";
		return (this.endpoint.getRawQuery() != null) ? path + "?" + this.endpoint.getRawQuery() : path;
	}

	void readResponse(WebSocketInput.Source in) throws IOException, ConnectFailedException {
		HttpHead head = HttpHead.readResponse(in);
		HttpHeaders headers = head.headers();
		if (!head.methodOrStatus().equals(SWITCHING_PROTOCOLS)) {
			throw ConnectFailedException.of("WebSocket upgrade failed: HTTP status " + head.methodOrStatus(),
					ConnectHints.ofStatus(this.endpoint, head.methodOrStatus(),
							headers.getFirst(HttpHeaders.LOCATION)));
		}
		if (!accept(this.key).equals(headers.getFirst("Sec-WebSocket-Accept"))) {
			throw ConnectFailedException
				.of("WebSocket upgrade failed: Sec-WebSocket-Accept does not match the request");
		}
	}

	/**
	 * Return whether a request asks for the version of WebSocket that this library
	 * implements.
	 */
	static boolean isRequested(String method, HttpHeaders request) {
		return method.equals("GET") && "websocket".equalsIgnoreCase(request.getUpgrade())
				&& "13".equals(request.getFirst("Sec-WebSocket-Version"))
				&& request.containsHeader("Sec-WebSocket-Key");
	}

	/**
	 * Return the headers with which a server accepts a request.
	 */
	static HttpHeaders acceptance(HttpHeaders request) {
		HttpHeaders response = new HttpHeaders();
		response.setUpgrade("websocket");
		response.setConnection("upgrade");
		response.set("Sec-WebSocket-Accept", accept(String.valueOf(request.getFirst("Sec-WebSocket-Key"))));
		return response;
	}

	static String accept(String key) {
		try {
			byte[] digest = MessageDigest.getInstance("SHA-1")
				.digest((key + SUFFIX).getBytes(StandardCharsets.US_ASCII));
			return Base64.getEncoder().encodeToString(digest);
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("SHA-1 is not available in this JVM", ex);
		}
	}

}
