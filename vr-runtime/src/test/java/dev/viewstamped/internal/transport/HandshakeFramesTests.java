package dev.viewstamped.internal.transport;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;

import dev.viewstamped.internal.protocol.handshake.ConnectionRole;
import dev.viewstamped.internal.protocol.handshake.Handshake.Introduction;
import dev.viewstamped.internal.protocol.handshake.Identity;
import dev.viewstamped.internal.protocol.handshake.Refusal;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import dev.viewstamped.internal.transport.HandshakeFrames.Challenge;
import dev.viewstamped.internal.transport.HandshakeFrames.Hello;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class HandshakeFramesTests {

	private static final byte[] NONCE = new byte[HandshakeFrames.NONCE_BYTES];

	private static final Identity IDENTITY = new Identity("group", 2, new UUID(1, 2), 3, "a:1,b:2,c:3", "c:3",
			"shop.example", true, new Identity.Group(new UUID(3, 4), true));

	@Test
	void framesSurviveRoundTrip() throws Exception {
		Hello hello = HandshakeFrames
			.readHello(ByteBuffer.wrap(HandshakeFrames.hello(new Hello(1, ConnectionRole.PROBE, true, NONCE))));
		assertThat(hello).usingRecursiveComparison().isEqualTo(new Hello(1, ConnectionRole.PROBE, true, NONCE));
		byte[] claim = HandshakeFrames.payload(new Introduction(IDENTITY, 1, "b:2"));
		Introduction introduction = HandshakeFrames
			.readProof(ByteBuffer.wrap(HandshakeFrames.signed(HandshakeFrames.PROOF, claim, new byte[32])))
			.content();
		assertThat(introduction).isEqualTo(new Introduction(IDENTITY, 1, "b:2"));
		Refusal refusal = new Refusal(Refusal.Reason.BUSY, "later");
		byte[] refused = HandshakeFrames.signed(HandshakeFrames.REFUSED, HandshakeFrames.payload(refusal), new byte[0]);
		assertThat(HandshakeFrames.isRefusal(ByteBuffer.wrap(refused))).isTrue();
		assertThat(HandshakeFrames.readRefused(ByteBuffer.wrap(refused)).content()).isEqualTo(refusal);
	}

	@Test
	void readThrowsOnlyMalformedFrameException() {
		SplittableRandom random = new SplittableRandom(3);
		byte[] claim = HandshakeFrames.payload(new Introduction(IDENTITY, 1, "b:2"));
		List<byte[]> frames = List.of(HandshakeFrames.hello(new Hello(1, ConnectionRole.PEER, true, NONCE)),
				HandshakeFrames.challenge(new Challenge(1, true, NONCE)),
				HandshakeFrames.signed(HandshakeFrames.PROOF, claim, NONCE),
				HandshakeFrames.signed(HandshakeFrames.ACCEPTED, HandshakeFrames.payload(IDENTITY), NONCE),
				HandshakeFrames.signed(HandshakeFrames.REFUSED,
						HandshakeFrames.payload(new Refusal(Refusal.Reason.BUSY, "text")), NONCE));
		int malformed = 0;
		for (int i = 0; i < 100_000; i++) {
			int kind = random.nextInt(frames.size());
			byte[] frame = frames.get(kind).clone();
			for (int j = random.nextInt(3); j >= 0; j--) {
				frame[random.nextInt(frame.length)] = (byte) random.nextInt(256);
			}
			ByteBuffer damaged = ByteBuffer.wrap(Arrays.copyOf(frame, random.nextInt(frame.length + 1)));
			try {
				switch (kind) {
					case 0 -> HandshakeFrames.readHello(damaged);
					case 1 -> HandshakeFrames.readChallenge(damaged);
					case 2 -> HandshakeFrames.readProof(damaged);
					case 3 -> HandshakeFrames.readAccepted(damaged);
					default -> HandshakeFrames.readRefused(damaged);
				}
			}
			catch (MalformedDataException ex) {
				malformed++;
			}
		}
		assertThat(malformed).isGreaterThan(50_000);
	}

	@Test
	void signatureIsValidOnlyForSamePurposeAndParts() {
		SharedSecret secret = new SharedSecret("s");
		byte[] a = { 1, 2 };
		byte[] b = { 3 };
		byte[] signature = secret.sign(HandshakeFrames.CONNECT, a, b);
		assertThat(secret.verify(signature, HandshakeFrames.CONNECT, a, b)).isTrue();
		assertThat(secret.verify(signature, HandshakeFrames.ACCEPT, a, b)).isFalse();
		assertThat(secret.verify(signature, HandshakeFrames.CONNECT, new byte[] { 1 }, new byte[] { 2, 3 })).isFalse();
		assertThat(secret.verify(new byte[0], HandshakeFrames.CONNECT, a, b)).isFalse();
		assertThat(new SharedSecret("t").verify(signature, HandshakeFrames.CONNECT, a, b)).isFalse();
		assertThat(new SharedSecret("").isSet()).isFalse();
	}

}
