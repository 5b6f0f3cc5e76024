package dev.viewstamped.internal.transport.http;

import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.viewstamped.internal.transport.websocket.WebSocketInput;

import org.springframework.http.HttpHeaders;

/**
 * The first line and the headers of an HTTP/1.x message (RFC 9112 §2.1). Reading throws a
 * {@link ProtocolException} if they are malformed or too large.
 *
 * @param methodOrStatus the method of a request, or the status of a response
 * @param target the path and query of a request, or an empty string
 * @param headers the headers
 */
public record HttpHead(String methodOrStatus, String target, HttpHeaders headers) {

	static final int MAX_REQUEST_BYTES = 8 * 1024;

	/** The size limit of a response head. Generous, since any server may respond. */
	private static final int MAX_RESPONSE_BYTES = 64 * 1024;

	private static final Pattern REQUEST_LINE = Pattern.compile("([A-Z]+) (/[!-~]*) HTTP/1\\.[01]");

	private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.\\d (\\d{3})(?: .*)?", Pattern.DOTALL);

	public static HttpHead readRequest(WebSocketInput.Source source) throws IOException {
		Lines lines = new Lines(source, "request", MAX_REQUEST_BYTES);
		Matcher first = lines.first(REQUEST_LINE);
		return new HttpHead(first.group(1), first.group(2), lines.headers());
	}

	public static HttpHead readResponse(WebSocketInput.Source source) throws IOException {
		Lines lines = new Lines(source, "response", MAX_RESPONSE_BYTES);
		HttpHead head;
		// Skip interim responses, such as the early hints of a proxy
		do {
			head = new HttpHead(lines.first(STATUS_LINE).group(1), "", lines.headers());
		}
		while (head.methodOrStatus().startsWith("1") && !head.methodOrStatus().equals("101"));
		return head;
	}

	/**
	 * Return the declared length of the content, or -1 if there is none.
	 */
	public int contentLength() throws ProtocolException {
		List<String> values = this.headers.getOrEmpty(HttpHeaders.CONTENT_LENGTH);
		if (values.size() > 1 || !values.stream().allMatch((value) -> value.matches("\\d{1,9}"))) {
			throw new ProtocolException("the Content-Length is not valid");
		}
		return values.isEmpty() ? -1 : Integer.parseInt(values.getFirst());
	}

	/**
	 * Read exactly the given number of bytes of the body that follows the headers.
	 */
	public static byte[] readContent(WebSocketInput.Source source, int bytes) throws IOException {
		ByteBuffer content = ByteBuffer.allocate(bytes);
		while (content.hasRemaining()) {
			if (source.read(content) < 0) {
				throw new EOFException();
			}
		}
		return content.array();
	}

	/**
	 * Reads header lines byte by byte, so that it consumes nothing of the body.
	 */
	private static final class Lines {

		private final WebSocketInput.Source source;

		private final String kind;

		private final int maxBytes;

		private int bytes;

		Lines(WebSocketInput.Source source, String kind, int maxBytes) {
			this.source = source;
			this.kind = kind;
			this.maxBytes = maxBytes;
		}

		Matcher first(Pattern pattern) throws IOException {
			Matcher matcher = pattern.matcher(next());
			if (!matcher.matches()) {
				throw notHttp();
			}
			return matcher;
		}

		HttpHeaders headers() throws IOException {
			HttpHeaders headers = new HttpHeaders();
			for (String line = next(); !line.isEmpty(); line = next()) {
				int colon = line.indexOf(':');
				if (colon < 1) {
					throw notHttp();
				}
				headers.add(line.substring(0, colon).trim(), line.substring(colon + 1).trim());
			}
			return headers;
		}

		private String next() throws IOException {
			StringBuilder line = new StringBuilder();
			for (char next = nextChar(); next != '\n'; next = nextChar()) {
				// Reject control characters at once. They indicate binary data, such as a
				// TLS handshake, in which the end of a line may never come
				if (next < ' ' && next != '\r' && next != '\t') {
					throw notHttp();
				}
				line.append(next);
			}
			return line.toString().stripTrailing();
		}

		private char nextChar() throws IOException {
			if (++this.bytes > this.maxBytes) {
				throw new ProtocolException(
						"the head of the HTTP %s exceeds %s bytes".formatted(this.kind, this.maxBytes));
			}
			return (char) Byte.toUnsignedInt(readContent(this.source, 1)[0]);
		}

		private ProtocolException notHttp() {
			return new ProtocolException("the " + this.kind + " is not HTTP");
		}

	}

}
