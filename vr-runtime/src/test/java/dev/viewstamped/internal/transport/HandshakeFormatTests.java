package dev.viewstamped.internal.transport;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.discovery.GroupSummary;
import dev.viewstamped.internal.protocol.discovery.ProbeResult;
import dev.viewstamped.internal.protocol.handshake.ConnectionRole;
import dev.viewstamped.internal.protocol.handshake.Handshake.Introduction;
import dev.viewstamped.internal.protocol.handshake.Identity;
import dev.viewstamped.internal.protocol.handshake.Refusal;
import dev.viewstamped.internal.protocol.model.GroupAncestry;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.report.GroupFacts;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.transport.HandshakeFrames.Challenge;
import dev.viewstamped.internal.transport.HandshakeFrames.Hello;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the frames of the handshake and the answers to probes with those of release
 * 0.2.0. The reference file is never rewritten.
 */
class HandshakeFormatTests {

	private static final UUID ID = new UUID(1, 2);

	private final List<String> lines = new ArrayList<>();

	@Test
	void framesMatchTheReference() throws IOException {
		addHandshake();
		addProbeResults();
		Files.write(Path.of("target", "handshake-1.txt"), this.lines);
		assertThat(this.lines).isEqualTo(Files.readAllLines(Path.of("src", "test", "resources", "handshake-1.txt")));
	}

	private void addHandshake() {
		byte[] nonce = new byte[HandshakeFrames.NONCE_BYTES];
		SharedSecret secret = new SharedSecret("secret");
		Identity identity = new Identity("group", 2, ID, 3, "a:1,b:2,c:3", "c:3", "shop.example", true,
				new Identity.Group(new UUID(3, 4), false));
		for (ConnectionRole role : ConnectionRole.values()) {
			add("hello " + role, HandshakeFrames.hello(new Hello(1, role, true, nonce)));
		}
		add("challenge", HandshakeFrames.challenge(new Challenge(1, true, nonce)));
		add("proof",
				HandshakeFrames.signed(HandshakeFrames.PROOF,
						HandshakeFrames.payload(new Introduction(identity, 1, "b:2")),
						secret.sign(HandshakeFrames.CONNECT, nonce)));
		add("accepted", HandshakeFrames.signed(HandshakeFrames.ACCEPTED, HandshakeFrames.payload(identity),
				secret.sign(HandshakeFrames.ACCEPT, nonce)));
		for (Refusal.Reason reason : Refusal.Reason.values()) {
			add("refused " + reason, HandshakeFrames.signed(HandshakeFrames.REFUSED,
					HandshakeFrames.payload(new Refusal(reason, "why")), secret.sign(HandshakeFrames.REFUSE, nonce)));
		}
	}

	private void addProbeResults() throws IOException {
		Viewstamp position = new Viewstamp(3, 4, 5);
		add("other installation", new ProbeResult.OtherInstallation("staging"));
		add("no group", new ProbeResult.NoGroup("a:1", ID, true, false, true, new UUID(3, 4), "zone", position));
		for (GroupSummary.Activity activity : GroupSummary.Activity.values()) {
			add("in group " + activity,
					new ProbeResult.InGroup("a:1", 6,
							new GroupSummary(new GroupFacts(ID, 7, 8), GroupAncestry.NONE, 9, true,
									List.of(new Member(6, "a:1")), 1, false, activity, position,
									Map.of(6, Lifecycle.STOPPING))));
		}
	}

	private void add(String name, ProbeResult result) throws IOException {
		ByteWriter out = new ByteWriter(256);
		ProbeCodec.write(out, result);
		assertThat(ProbeCodec.read(new ByteReader(out.toByteArray()))).isEqualTo(result);
		add(name, out.toByteArray());
	}

	private void add(String name, byte[] frame) {
		this.lines.add(name + " " + HexFormat.of().formatHex(frame));
	}

}
