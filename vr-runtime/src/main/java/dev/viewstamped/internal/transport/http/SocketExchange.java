package dev.viewstamped.internal.transport.http;

import java.io.IOException;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

import dev.viewstamped.internal.transport.websocket.ByteSocket;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;

/**
 * The only request of a connection to a {@link PortListener}, and its response.
 */
public final class SocketExchange implements Exchange {

	private final AcceptedConnection connection;

	private final HttpHead head;

	SocketExchange(AcceptedConnection connection, HttpHead head) {
		this.connection = connection;
		this.head = head;
	}

	@Override
	public String method() {
		return this.head.methodOrStatus();
	}

	/**
	 * Return the path, which is neither decoded nor normalized.
	 */
	public String path() {
		return this.head.target().split("\\?", 2)[0];
	}

	@Override
	public HttpHeaders headers() {
		return this.head.headers();
	}

	@Override
	public List<String> parameters(String name) {
		return Stream.of(this.head.target().split("[?&]"))
			.skip(1)
			.filter((parameter) -> parameter.startsWith(name + "="))
			.map((parameter) -> parameter.substring(name.length() + 1))
			.toList();
	}

	@Override
	public String remoteAddress() {
		return this.connection.remoteAddress();
	}

	@Override
	public byte[] readBody(int maxBytes) throws IOException {
		if (headers().containsHeader(HttpHeaders.TRANSFER_ENCODING)) {
			throw new ProtocolException("a body needs a Content-Length");
		}
		return HttpHead.readContent(this.connection::read, Math.min(maxBytes, Math.max(0, this.head.contentLength())));
	}

	@Override
	public void admit() {
		this.connection.admit();
	}

	@Override
	public OutputStream respond(int status, HttpHeaders headers, boolean complete) throws IOException {
		headers.setConnection("close");
		headers.set(MARK_HEADER, "1");
		writeHead(HttpStatus.valueOf(status), headers);
		return new OutputStream() {

			@Override
			public void write(int value) throws IOException {
				write(new byte[] { (byte) value });
			}

			@Override
			public void write(byte[] bytes, int offset, int length) throws IOException {
				SocketExchange.this.connection.write(ByteBuffer.wrap(bytes, offset, length));
			}

		};
	}

	/**
	 * Send a 101 Switching Protocols response, and hand over the socket.
	 * @return the socket, which does not block, and which the caller must close
	 */
	public ByteSocket upgrade(HttpHeaders headers) throws IOException {
		writeHead(HttpStatus.SWITCHING_PROTOCOLS, headers);
		return this.connection.detach();
	}

	private void writeHead(HttpStatus status, HttpHeaders headers) throws IOException {
		StringBuilder text = new StringBuilder(
				"HTTP/1.1 %s %s\r\n".formatted(status.value(), status.getReasonPhrase()));
		headers.forEach((name, values) -> values.forEach((value) -> text.append(name + ": " + value + "\r\n")));
		this.connection.write(StandardCharsets.ISO_8859_1.encode(text + "\r\n"));
	}

}
