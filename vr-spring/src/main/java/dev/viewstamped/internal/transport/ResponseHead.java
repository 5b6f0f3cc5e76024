package dev.viewstamped.internal.transport;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

import dev.viewstamped.internal.transport.websocket.WebSocketInput;

/**
 * The status and the headers of an HTTP response.
 */
record ResponseHead(String status, Map<String, String> headers) {

	private static final int MAX_LINE_BYTES = 8192;

	private static final int MAX_LINES = 100;

	static ResponseHead read(WebSocketInput.Source in) throws IOException {
		String[] status = readLine(in).split(" ", 3);
		if (status.length < 2 || !status[0].startsWith("HTTP/1.")) {
			throw new IOException("the response is not HTTP");
		}
		return new ResponseHead(status[1], readHeaders(in));
	}

	private static Map<String, String> readHeaders(WebSocketInput.Source in) throws IOException {
		Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		for (int i = 0; i < MAX_LINES; i++) {
			String line = readLine(in);
			if (line.isEmpty()) {
				return headers;
			}
			int colon = line.indexOf(':');
			headers.put(line.substring(0, Math.max(0, colon)).trim(), line.substring(colon + 1).trim());
		}
		throw new IOException("the response has more than " + MAX_LINES + " lines");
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

}
