package dev.viewstamped.benchmark.shop;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;

import dev.viewstamped.benchmark.Settings;

/**
 * A minimal HTTP client with one cookie, which costs far less than a request. Like a load
 * balancer, it takes the instances in turn.
 */
final class Browser implements AutoCloseable {

	/** Whether each browser stays with one instance, because they share no state. */
	static final boolean STICKY = Boolean.getBoolean("bench.sticky");

	private static final int TIMEOUT_MILLIS = 60_000;

	private final Connection[] connections = new Connection[Settings.REPLICAS];

	private final int avoided;

	private int instance;

	private String cookie = "";

	/**
	 * Create a browser.
	 * @param avoided the instance that the load balancer leaves out, or -1
	 */
	Browser(int number, int avoided) {
		this.avoided = avoided;
		this.instance = number % Settings.REPLICAS;
	}

	/**
	 * Send a request without a body.
	 * @return the body of a response with status 200, or the path of a redirect
	 * @throws IOException for any other response
	 */
	String send(String method, String path, String csrfToken) throws IOException {
		this.instance = STICKY ? this.instance : (this.instance + 1) % Settings.REPLICAS;
		if (this.instance == this.avoided) {
			this.instance = (this.instance + 1) % Settings.REPLICAS;
		}
		String request = method + " " + path + " HTTP/1.1\r\nHost: shop\r\nContent-Length: 0\r\n"
				+ header("Cookie", this.cookie) + header("X-CSRF-TOKEN", csrfToken) + "\r\n";
		Connection kept = this.connections[this.instance];
		// As browsers do, repeat a request if the server had closed the idle connection
		if (kept == null || !kept.send(request)) {
			disconnect();
			this.connections[this.instance] = new Connection(Settings.port(this.instance));
			if (!this.connections[this.instance].send(request)) {
				throw new EOFException("The connection was closed");
			}
		}
		return readResponse(this.connections[this.instance]);
	}

	private void disconnect() throws IOException {
		if (this.connections[this.instance] != null) {
			this.connections[this.instance].socket.close();
		}
	}

	private static String header(String name, String value) {
		return value.isEmpty() ? "" : name + ": " + value + "\r\n";
	}

	private String readResponse(Connection connection) throws IOException {
		String status = connection.readLine();
		String location = null;
		int length = 0;
		for (String line = connection.readLine(); !line.isEmpty(); line = connection.readLine()) {
			String value = line.substring(line.indexOf(' ') + 1);
			if (line.startsWith("Content-Length:")) {
				length = Integer.parseInt(value);
			}
			else if (line.startsWith("Location:")) {
				location = value.substring(value.lastIndexOf('/'));
			}
			else if (line.startsWith("Set-Cookie:")) {
				this.cookie = value.contains("Max-Age=0") ? "" : value.substring(0, value.indexOf(';'));
			}
		}
		String body = new String(connection.in.readNBytes(length), StandardCharsets.UTF_8);
		if (location == null && !status.startsWith("HTTP/1.1 200")) {
			throw new IOException(status + " " + body);
		}
		return (location != null) ? location : body;
	}

	@Override
	public void close() throws IOException {
		for (Connection connection : this.connections) {
			if (connection != null) {
				connection.socket.close();
			}
		}
	}

	private static final class Connection {

		private final Socket socket;

		private final InputStream in;

		Connection(int port) throws IOException {
			this.socket = new Socket("127.0.0.1", port);
			this.socket.setTcpNoDelay(true);
			this.socket.setSoTimeout(TIMEOUT_MILLIS);
			this.in = new BufferedInputStream(this.socket.getInputStream());
		}

		/** Send a request, and return whether a response has begun. */
		boolean send(String request) throws IOException {
			try {
				this.socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
				this.in.mark(1);
				boolean answered = this.in.read() >= 0;
				this.in.reset();
				return answered;
			}
			catch (SocketException ex) {
				return false;
			}
		}

		String readLine() throws IOException {
			StringBuilder line = new StringBuilder();
			for (int next = this.in.read(); next != '\n'; next = this.in.read()) {
				if (next < 0) {
					throw new EOFException("The connection was closed");
				}
				line.append((char) next);
			}
			return line.substring(0, line.length() - 1);
		}

	}

}
