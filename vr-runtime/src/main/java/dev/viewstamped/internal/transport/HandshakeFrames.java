package dev.viewstamped.internal.transport;

import java.nio.ByteBuffer;

import dev.viewstamped.internal.protocol.codec.EnumFormat;
import dev.viewstamped.internal.protocol.handshake.ConnectionRole;
import dev.viewstamped.internal.protocol.handshake.Handshake.Introduction;
import dev.viewstamped.internal.protocol.handshake.Identity;
import dev.viewstamped.internal.protocol.handshake.Refusal;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;

/**
 * Encodes and decodes the frames of the challenge-response handshake that authenticates a
 * connection. The initiator sends a hello and receives a challenge. It responds with its
 * identity and a proof that it knows the secret. The acceptor then replies with its own
 * identity and proof, or with a refusal.
 */
final class HandshakeFrames {

	/**
	 * The label that is signed with the initiator's proof, so that the signature is not
	 * valid for any other kind of frame.
	 */
	static final String CONNECT = "vr connect";

	/** The label that is signed with the frame that accepts a connection. */
	static final String ACCEPT = "vr accept";

	/** The label that is signed with the frame that refuses a connection. */
	static final String REFUSE = "vr refuse";

	/**
	 * Maximum frame size until both ends are authenticated.
	 */
	static final int MAX_BYTES = 1 << 14;

	static final int NONCE_BYTES = 32;

	private static final int INITIAL_BYTES = 256;

	private static final int MAX_PROOF_BYTES = 64;

	private static final int MAX_TEXT_BYTES = 1 << 13;

	private static final int HELLO = 'H';

	private static final int CHALLENGE = 'C';

	static final int PROOF = 'P';

	static final int ACCEPTED = 'A';

	static final int REFUSED = 'R';

	private static final EnumFormat<ConnectionRole> ROLES = EnumFormat.of(ConnectionRole.class);

	private static final EnumFormat<Refusal.Reason> REASONS = EnumFormat.of(Refusal.Reason.class);

	private HandshakeFrames() {
	}

	static byte[] hello(Hello hello) {
		ByteWriter out = startFrame(HELLO);
		out.writeByte(hello.newest());
		ROLES.write(out, hello.role());
		out.writeBoolean(hello.secured());
		out.writeBytes(hello.nonce());
		return out.toByteArray();
	}

	static Hello readHello(ByteBuffer frame) throws MalformedDataException {
		return read(frame, HELLO,
				(in) -> new Hello(in.readByte(), ROLES.read(in), in.readBoolean(), in.readBytes(NONCE_BYTES)));
	}

	static byte[] challenge(Challenge challenge) {
		ByteWriter out = startFrame(CHALLENGE);
		out.writeByte(challenge.version());
		out.writeBoolean(challenge.secured());
		out.writeBytes(challenge.nonce());
		return out.toByteArray();
	}

	static Challenge readChallenge(ByteBuffer frame) throws MalformedDataException {
		return read(frame, CHALLENGE,
				(in) -> new Challenge(in.readByte(), in.readBoolean(), in.readBytes(NONCE_BYTES)));
	}

	static byte[] payload(Introduction introduction) {
		ByteWriter out = new ByteWriter(INITIAL_BYTES);
		introduction.identity().write(out);
		out.writeNumber(introduction.expectedMemberId());
		out.writeString(introduction.targetAddress());
		return out.toByteArray();
	}

	static Signed<Introduction> readProof(ByteBuffer frame) throws MalformedDataException {
		return readSigned(frame, PROOF, (in) -> new Introduction(Identity.read(in), in.readNumber(Member.MAX_ID),
				in.readString(MAX_TEXT_BYTES)));
	}

	static byte[] payload(Identity identity) {
		ByteWriter out = new ByteWriter(INITIAL_BYTES);
		identity.write(out);
		return out.toByteArray();
	}

	static Signed<Identity> readAccepted(ByteBuffer frame) throws MalformedDataException {
		return readSigned(frame, ACCEPTED, Identity::read);
	}

	static byte[] payload(Refusal refusal) {
		ByteWriter out = new ByteWriter(INITIAL_BYTES);
		REASONS.write(out, refusal.reason());
		String text = refusal.message();
		out.writeString(text.substring(0, Math.min(text.length(), MAX_TEXT_BYTES / 4)));
		return out.toByteArray();
	}

	static boolean isRefusal(ByteBuffer frame) {
		return frame.hasRemaining() && frame.get(frame.position()) == REFUSED;
	}

	static Signed<Refusal> readRefused(ByteBuffer frame) throws MalformedDataException {
		return readSigned(frame, REFUSED, (in) -> new Refusal(REASONS.read(in), in.readString(MAX_TEXT_BYTES)));
	}

	static byte[] copy(ByteBuffer frame) {
		byte[] bytes = new byte[frame.remaining()];
		frame.duplicate().get(bytes);
		return bytes;
	}

	private static ByteWriter startFrame(int kind) {
		ByteWriter out = new ByteWriter(INITIAL_BYTES);
		out.writeByte(kind);
		return out;
	}

	static byte[] signed(int kind, byte[] payload, byte[] signature) {
		ByteWriter out = startFrame(kind);
		out.writeBytes(payload);
		out.writeBytes(signature);
		return out.toByteArray();
	}

	private static <T> Signed<T> readSigned(ByteBuffer frame, int kind, ByteReader.Decoder<T> content)
			throws MalformedDataException {
		return read(frame, kind, (in) -> {
			byte[] payload = in.readBytes(MAX_BYTES);
			return new Signed<>(readAll(ByteBuffer.wrap(payload), content), payload, in.readBytes(MAX_PROOF_BYTES));
		});
	}

	private static <T> T read(ByteBuffer frame, int kind, ByteReader.Decoder<T> content) throws MalformedDataException {
		return readAll(frame, (in) -> {
			int actual = in.readByte();
			if (actual != kind) {
				throw new MalformedDataException("Unexpected frame type " + actual + " in the handshake");
			}
			return content.read(in);
		});
	}

	private static <T> T readAll(ByteBuffer bytes, ByteReader.Decoder<T> content) throws MalformedDataException {
		ByteReader in = ByteReader.of(bytes, Versions.OLDEST_PROTOCOL);
		T value = content.read(in);
		in.expectEnd();
		return value;
	}

	/**
	 * The initiator's first frame. Its layout must be the same in all protocol versions.
	 * The proofs cover it, so nobody without the secret can force an older version.
	 *
	 * @param newest the newest protocol version that the initiator supports
	 */
	record Hello(int newest, ConnectionRole role, boolean secured, byte[] nonce) {
	}

	/**
	 * The acceptor's response to a hello.
	 *
	 * @param version the protocol version that the connection uses from now on
	 */
	record Challenge(int version, boolean secured, byte[] nonce) {

	}

	/**
	 * The content of a handshake frame, with proof that its sender knows the secret.
	 *
	 * @param content the decoded content
	 * @param payload the encoded content, exactly as it was signed
	 * @param signature the proof
	 */
	record Signed<T>(T content, byte[] payload, byte[] signature) {

	}

}
