package dev.viewstamped.internal.transport;

import java.io.EOFException;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

import dev.viewstamped.internal.transport.websocket.WebSocketInput;

import org.springframework.util.StringUtils;

/**
 * The opening handshake of a WebSocket client (RFC 6455 §4.1).
 */
final class WebSocketUpgrade {

	private static final String SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

	private static final int KEY_BYTES = 16;

	private static final int MAX_LINE_BYTES = 8192;

	private static final int MAX_LINES = 100;

	private static final String SWITCHING_PROTOCOLS = "101";

	private final URI endpoint;

	private final String key;

	/**
	 * Prepare a handshake.
	 */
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

				""".formatted(path(), host(), this.key);
		return ByteBuffer.wrap(request.replace("\n", "\r\n").getBytes(StandardCharsets.US_ASCII));
	}

	/**
	 * Return the value of the Host header. Host names may contain underscores, but Tomcat
	 * rejects them in this header.
	 */
	private String host() {
		return this.endpoint.getRawAuthority().replace('_', '-');
	}

	private String path() {
		String path = StringUtils.hasLength(this.endpoint.getRawPath()) ? this.endpoint.getRawPath() : "/";
		return (this.endpoint.getRawQuery() != null) ? path + "?" + this.endpoint.getRawQuery() : path;
	}

	/**
	 * Read the server's response.
	 */
	void readResponse(WebSocketInput.Source in) throws IOException, ConnectFailedException {
		String[] status = readLine(in).split(" ", 3);
		if (status.length < 2 || !status[0].startsWith("HTTP/1.")) {
			throw ConnectFailedException.of("WebSocket upgrade failed: the response is not HTTP");
		}
		Map<String, String> headers = readHeaders(in);
		if (!status[1].equals(SWITCHING_PROTOCOLS)) {
			throw ConnectFailedException.of("WebSocket upgrade failed: HTTP status " + status[1],
					ConnectHints.ofStatus(this.endpoint, status[1], headers.get("Location")));
		}
		if (!accept(this.key).equals(headers.get("Sec-WebSocket-Accept"))) {
			throw ConnectFailedException
				.of("WebSocket upgrade failed: Sec-WebSocket-Accept does not match the request");
		}
	}

	private static Map<String, String> readHeaders(WebSocketInput.Source in)
			throws IOException, ConnectFailedException {
		Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		for (int i = 0; i < MAX_LINES; i++) {
			String line = readLine(in);
			if (line.isEmpty()) {
				return headers;
			}
			int colon = line.indexOf(':');
			headers.put(line.substring(0, Math.max(0, colon)).trim(), line.substring(colon + 1).trim());
		}
		throw ConnectFailedException.of("WebSocket upgrade failed: the response has more than " + MAX_LINES + " lines");
	}

	/**
	 * Read byte by byte, so that the frames after the response stay in the source.
	 */
	private static String readLine(WebSocketInput.Source in) throws IOException {
		ByteBuffer line = ByteBuffer.allocate(MAX_LINE_BYTES);
		while (line.position() == 0 || line.get(line.position() - 1) != '\n') {
			if (line.position() == MAX_LINE_BYTES) {
				throw new IOException("a line of the HTTP response exceeds " + MAX_LINE_BYTES + " bytes");
			}
			if (in.read(line.limit(line.position() + 1)) < 0) {
				throw new EOFException();
			}
		}
		return new String(line.array(), 0, line.position(), StandardCharsets.ISO_8859_1).stripTrailing();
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
