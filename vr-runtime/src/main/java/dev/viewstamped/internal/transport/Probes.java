package dev.viewstamped.internal.transport;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.function.Function;

import dev.viewstamped.internal.diagnostics.SettingText;
import dev.viewstamped.internal.protocol.codec.ModelCodec;
import dev.viewstamped.internal.protocol.discovery.Probe;
import dev.viewstamped.internal.protocol.discovery.ProbeResult;
import dev.viewstamped.internal.protocol.discovery.ProbeResult.Unknown.Cause;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import dev.viewstamped.internal.transport.http.Exchange;
import dev.viewstamped.internal.transport.http.HttpHead;
import dev.viewstamped.internal.transport.websocket.ByteSocket;

/**
 * Both ends of the HTTP request with which an instance asks an address whether it has a
 * group. The request is signed with the members' secret and has a nonce. The signature of
 * the answer covers the request, so an answer can be neither forged nor replayed.
 * Thread-safe.
 */
public final class Probes {

	/** The path of the probe endpoint, relative to the transport's base path. */
	public static final String PATH = "/probe";

	/** The request header that holds a probe. */
	public static final String REQUEST_HEADER = "VR-Probe";

	private static final String REQUEST = "probe";

	private static final String ANSWER = "probe-answer";

	private static final int MAX_BYTES = 1 << 16;

	private final TransportContext context;

	private final TransportSettings settings;

	Probes(TransportContext context) {
		this.context = context;
		this.settings = context.settings();
	}

	/**
	 * Ask the instance at an address whether it has a group. If its port is closed or
	 * this library does not answer there, also try the web server's port and path. After
	 * resolving the host, this blocks for at most the timeout for each port.
	 */
	public ProbeResult ask(String address, Probe probe, Duration timeout) {
		MemberAddresses addresses = this.context.addressBook().addresses();
		Attempt first = attempt(addresses.base(address), probe, timeout);
		URI application = switch (first.responder()) {
			case NOBODY -> addresses.applicationBase(address, true);
			case APPLICATION -> addresses.applicationBase(address, false);
			case LIBRARY, UNKNOWN -> null;
		};
		if (application == null) {
			return first.result();
		}
		Attempt second = attempt(application, probe, timeout);
		boolean firstRefused = first.responder() == Responder.NOBODY;
		// The address refuses only if both ports do, because a replica may be running
		// behind the other one
		return switch (second.responder()) {
			case LIBRARY -> new ProbeResult.Unknown(Response.describe(Response.OTHER_PORT));
			case APPLICATION -> second.result();
			case NOBODY -> firstRefused ? second.result() : second.withoutCause();
			case UNKNOWN -> firstRefused ? first.withoutCause() : second.result();
		};
	}

	private Attempt attempt(URI base, Probe probe, Duration timeout) {
		URI endpoint = URI.create(base + PATH);
		long deadlineNanos = this.context.nanoTime() + timeout.toNanos();
		try (OutboundSocket socket = new OutboundSocket(this.context, endpoint)) {
			this.context.after(timeout, socket::close);
			try {
				return exchange(socket.connect((int) this.settings.ioTimeout().toMillis()), endpoint, probe);
			}
			catch (IOException | IllegalArgumentException ex) {
				ConnectFailedException failure = socket.explain("the probe", ex);
				boolean slow = socket.hasConnected() && this.context.nanoTime() - deadlineNanos >= 0;
				boolean refused = failure.kind() == ConnectFailedException.Kind.CONNECTION_REFUSED;
				return new Attempt(new ProbeResult.Unknown(String.valueOf(failure.getMessage()),
						refused ? Cause.REFUSED : slow ? Cause.SLOW : Cause.OTHER), false);
			}
		}
		catch (IOException ex) {
			return new Attempt(new ProbeResult.Unknown("cannot open a socket: " + ex.getMessage()), false);
		}
	}

	private Attempt exchange(ByteSocket socket, URI endpoint, Probe probe) throws IOException {
		ByteWriter out = new ByteWriter(128);
		out.writeString(this.settings.group());
		out.writeString(probe.caller());
		out.writeString(probe.installation());
		out.writeBytes(this.context.nonce());
		byte[] request = out.toByteArray();
		socket
			.write(StandardCharsets.US_ASCII.encode("GET %s HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n%s: %s\r\n\r\n"
				.formatted(endpoint.getRawPath(), WebSocketUpgrade.host(endpoint), REQUEST_HEADER, Base64.getEncoder()
					.encodeToString(signed(request, this.settings.secret().sign(REQUEST, request))))));
		HttpHead head = HttpHead.readResponse(socket::read);
		boolean marked = head.headers().containsHeader(Exchange.MARK_HEADER);
		return new Attempt(result(socket, head, marked, request), marked);
	}

	private ProbeResult result(ByteSocket socket, HttpHead head, boolean marked, byte[] request) throws IOException {
		int status = Integer.parseInt(head.methodOrStatus());
		if (!marked) {
			return (status < 500) ? new ProbeResult.Unmarked(status) : new ProbeResult.Unknown("HTTP status " + status);
		}
		if (status != Response.OK) {
			return new ProbeResult.Unknown(Response.describe(status),
					(status == Response.STARTING) ? Cause.STARTING : Cause.OTHER);
		}
		ByteReader in = new ByteReader(body(socket, head));
		byte[] answer = in.readBytes();
		return this.settings.secret().verify(in.readBytes(), ANSWER, request, answer)
				? ProbeCodec.read(new ByteReader(answer))
				: new ProbeResult.Unknown(Response.describe(Response.OTHER_SECRET));
	}

	private static byte[] body(ByteSocket socket, HttpHead head) throws IOException {
		int length = head.contentLength();
		if (length < 0 || length > MAX_BYTES) {
			throw new IOException("the response has no usable Content-Length");
		}
		return HttpHead.readContent(socket::read, length);
	}

	/**
	 * Answer a probe.
	 * @param header the value of {@link #REQUEST_HEADER}
	 * @param instance computes this instance's answer to an authenticated probe
	 */
	public Response answer(String header, Function<Probe, ProbeResult> instance) {
		try {
			ByteReader in = new ByteReader(Base64.getDecoder().decode(header));
			byte[] request = in.readBytes();
			SharedSecret secret = this.settings.secret().signerOf(in.readBytes(), REQUEST, request);
			if (secret == null) {
				return new Response(Response.OTHER_SECRET);
			}
			ByteReader fields = new ByteReader(request);
			if (!fields.readString(MAX_BYTES).equals(this.settings.group())) {
				return new Response(Response.OTHER_NAME);
			}
			String caller = ModelCodec.readAddress(fields);
			if (!caller.isEmpty()) {
				// Validate the caller's address, because this instance will probe it in
				// return. The call throws if the address is invalid
				this.context.addressBook().addresses().base(caller);
			}
			ProbeResult result = instance.apply(new Probe(caller, fields.readString(MAX_BYTES)));
			if (result instanceof ProbeResult.Unknown) {
				return new Response(Response.STARTING);
			}
			ByteWriter out = new ByteWriter(512);
			ProbeCodec.write(out, result);
			byte[] answer = out.toByteArray();
			return new Response(Response.OK, signed(answer, secret.sign(ANSWER, request, answer)));
		}
		catch (MalformedDataException | IllegalArgumentException _) {
			return new Response(Response.MALFORMED);
		}
	}

	private static byte[] signed(byte[] payload, byte[] signature) {
		ByteWriter out = new ByteWriter(payload.length + signature.length);
		out.writeBytes(payload);
		out.writeBytes(signature);
		return out.toByteArray();
	}

	/**
	 * The HTTP status and body with which a probe is answered.
	 */
	public record Response(int status, byte[] body) {

		public static final int NO_DISCOVERY = 404;

		public static final int STARTING = 503;

		public static final int OTHER_PORT = 421;

		private static final int OK = 200;

		private static final int MALFORMED = 400;

		private static final int OTHER_SECRET = 403;

		private static final int OTHER_NAME = 409;

		public Response(int status) {
			this(status, new byte[0]);
		}

		private static String describe(int status) {
			return switch (status) {
				case OTHER_SECRET -> "has a different vr.transport.secret";
				case OTHER_NAME -> "has a different vr.group";
				case NO_DISCOVERY ->
					"runs a replica without discovery, which may hold data. In memory mode, that data ends with the last such replica, so do not force this rollout. To keep it in that mode, stop the writers, save it with POST /actuator/vr/backup at that instance, stop all instances, and start the new ones with vr.restore.from and "
							+ SettingText.BOOTSTRAP_DATE;
				case OTHER_PORT ->
					"serves its group on another port. Either the address has the web server's port, or vr.transport.port differs between the instances";
				case STARTING -> "is starting, or has yet to resolve vr.discovery.dns";
				default -> "HTTP status " + status;
			};
		}

	}

	/**
	 * The outcome of probing one port.
	 *
	 * @param marked whether the response has the header that identifies this library
	 */
	private record Attempt(ProbeResult result, boolean marked) {

		/**
		 * Return who listens on the port, as far as the attempt can tell.
		 */
		Responder responder() {
			if (this.marked) {
				return Responder.LIBRARY;
			}
			if (this.result instanceof ProbeResult.Unknown it) {
				return (it.cause() == Cause.REFUSED) ? Responder.NOBODY : Responder.UNKNOWN;
			}
			return Responder.APPLICATION;
		}

		ProbeResult withoutCause() {
			return (this.result instanceof ProbeResult.Unknown it) ? new ProbeResult.Unknown(it.problem())
					: this.result;
		}

	}

	private enum Responder {

		LIBRARY, APPLICATION, NOBODY, UNKNOWN

	}

}
