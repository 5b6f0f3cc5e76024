package dev.viewstamped.internal.io.transport;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import dev.viewstamped.internal.protocol.codec.ByteReader;
import dev.viewstamped.internal.protocol.codec.ByteWriter;
import dev.viewstamped.internal.protocol.codec.EnumFormat;
import dev.viewstamped.internal.protocol.codec.MalformedDataException;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Versions;

/**
 * Encodes and decodes the frames of the challenge-response handshake that authenticates a
 * connection. The dialling end says hello, gets a challenge, answers it with its identity
 * and a proof of the secret, and gets the same back, or a refusal.
 */
final class HandshakeFrames {

	/** Signed by the end that dials. */
	static final String DIAL = "vr dial";

	/** Signed by the end that accepts. */
	static final String ACCEPT = "vr accept";

	/** Signed by the end that refuses. */
	static final String REFUSE = "vr refuse";

	/**
	 * Larger than any frame before both ends have proven the secret.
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

	/**
	 * Last bytes of a nonce before the newest version that its sender speaks, if the
	 * subprotocol is an older one. Those of TLS 1.3 (RFC 8446 §4.1.3).
	 */
	private static final byte[] DOWNGRADE = "DOWNGRD".getBytes(StandardCharsets.US_ASCII);

	private static final EnumFormat<ConnectionRole> ROLES = EnumFormat.of(ConnectionRole.class);

	private static final EnumFormat<Refusal.Reason> REASONS = EnumFormat.of(Refusal.Reason.class);

	private HandshakeFrames() {
	}

	static byte[] hello(Hello hello) {
		ByteWriter out = begin(HELLO);
		out.writeByte(hello.version());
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
		ByteWriter out = begin(CHALLENGE);
		out.writeByte(challenge.version());
		out.writeBoolean(challenge.secured());
		out.writeBytes(challenge.nonce());
		return out.toByteArray();
	}

	static Challenge readChallenge(ByteBuffer frame) throws MalformedDataException {
		return read(frame, CHALLENGE,
				(in) -> new Challenge(in.readByte(), in.readBoolean(), in.readBytes(NONCE_BYTES)));
	}

	static byte[] claim(Introduction introduction) {
		ByteWriter out = new ByteWriter(INITIAL_BYTES);
		introduction.identity().write(out);
		out.writeNumber(introduction.expectedMemberId());
		out.writeString(introduction.dialled());
		return out.toByteArray();
	}

	static Signed<Introduction> readProof(ByteBuffer frame) throws MalformedDataException {
		return readSigned(frame, PROOF, (in) -> new Introduction(Identity.read(in), in.readNumber(Member.MAX_ID),
				in.readString(MAX_TEXT_BYTES)));
	}

	static byte[] claim(Identity identity) {
		ByteWriter out = new ByteWriter(INITIAL_BYTES);
		identity.write(out);
		return out.toByteArray();
	}

	static Signed<Identity> readAccepted(ByteBuffer frame) throws MalformedDataException {
		return readSigned(frame, ACCEPTED, Identity::read);
	}

	static byte[] claim(Refusal refusal) {
		ByteWriter out = new ByteWriter(INITIAL_BYTES);
		REASONS.write(out, refusal.reason());
		String text = refusal.text();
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

	private static ByteWriter begin(int kind) {
		ByteWriter out = new ByteWriter(INITIAL_BYTES);
		out.writeByte(kind);
		return out;
	}

	static byte[] signed(int kind, byte[] claim, byte[] signature) {
		ByteWriter out = begin(kind);
		out.writeBytes(claim);
		out.writeBytes(signature);
		return out.toByteArray();
	}

	private static <T> Signed<T> readSigned(ByteBuffer frame, int kind, ByteReader.Decoder<T> content)
			throws MalformedDataException {
		return read(frame, kind, (in) -> {
			byte[] claim = in.readBytes(MAX_BYTES);
			return new Signed<>(readAll(ByteBuffer.wrap(claim), content), claim, in.readBytes(MAX_PROOF_BYTES));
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
	 * What the dialling end says first. Whoever stands between two ends may drop or
	 * change the header that they agree on a version by, a proxy by its policy too. So an
	 * end that could speak a newer version than was agreed lets the last bytes of its
	 * nonce say so, as in TLS 1.3 (RFC 8446 §4.1.3). They are signed, and an older build
	 * takes them for random ones. TLS gives the connection up where both could have done
	 * more; here that would stop a group behind such a proxy once its last member is
	 * replaced, so the link goes on with the version that the two would have agreed on.
	 * Without a secret this helps against accidents only, since nothing is signed.
	 *
	 * @param version the version of the subprotocol
	 */
	record Hello(int version, ConnectionRole role, boolean secured, byte[] nonce) {

		/**
		 * Say hello.
		 * @param newest the newest version that this end speaks
		 * @param random becomes the nonce
		 */
		static Hello of(int version, int newest, ConnectionRole role, boolean secured, byte[] random) {
			byte[] nonce = random.clone();
			if (version < newest) {
				System.arraycopy(DOWNGRADE, 0, nonce, nonce.length - DOWNGRADE.length - 1, DOWNGRADE.length);
				nonce[nonce.length - 1] = (byte) newest;
			}
			return new Hello(version, role, secured, nonce);
		}

		/**
		 * The newest version that the other end speaks, as far as it says.
		 */
		int newest() {
			int end = this.nonce.length - 1;
			boolean marked = Arrays.equals(this.nonce, end - DOWNGRADE.length, end, DOWNGRADE, 0, DOWNGRADE.length);
			return marked ? Math.max(this.version, this.nonce[end] & 0xFF) : this.version;
		}

	}

	/**
	 * The answer to that.
	 *
	 * @param version the version that the link has from now on
	 */
	record Challenge(int version, boolean secured, byte[] nonce) {

	}

	/**
	 * What the dialling end says of itself, and of whom it means to talk to.
	 *
	 * @param identity who it is
	 * @param expectedMemberId whom it means; of no meaning if it is a client
	 * @param dialled the address that it dialled
	 */
	record Introduction(Identity identity, int expectedMemberId, String dialled) {

	}

	/**
	 * Something that one end says, with a proof that it has the secret.
	 *
	 * @param content what it says
	 * @param claim the same as it was signed
	 * @param signature the proof
	 */
	record Signed<T>(T content, byte[] claim, byte[] signature) {

	}

}
