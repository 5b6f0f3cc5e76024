package dev.viewstamped.internal.boot.web;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

import dev.viewstamped.autoconfigure.VrProperties.Transport;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * The secret that an operator on this machine must send: {@code vr.transport.secret}, or
 * else a random one, written to a file that only this process's user can read. A local
 * address is not enough, because a local proxy may forward requests without marking them.
 */
public final class OperatorSecret implements AutoCloseable {

	static final String HEADER = "VR-Secret";

	private static final int RANDOM_BYTES = 32;

	private static final Log logger = NonBlockingLog.of(OperatorSecret.class);

	private final List<String> accepted;

	private final @Nullable Path file;

	/**
	 * Create the secret.
	 * @param directory where to write the secret if the transport has none
	 */
	public OperatorSecret(Transport transport, Path directory, RandomGenerator random) {
		if (transport.secret() != null) {
			this.accepted = Stream.of(transport.secret(), transport.acceptedSecret())
				.filter(StringUtils::hasText)
				.toList();
			this.file = null;
		}
		else {
			byte[] secret = new byte[RANDOM_BYTES];
			random.nextBytes(secret);
			this.accepted = List.of(HexFormat.of().formatHex(secret));
			this.file = directory.resolve("vr-operator-" + HexFormat.of().toHexDigits(random.nextLong()))
				.toAbsolutePath();
			writeFileIfMissing();
		}
	}

	/**
	 * Write the file, which a cleaner of temporary files may have deleted.
	 */
	void writeFileIfMissing() {
		if (this.file == null || Files.exists(this.file)) {
			return;
		}
		try {
			// A temporary file is accessible only to its owner
			Path draft = Files.createTempFile(this.file.getParent(), "vr-operator-", null);
			Files.move(Files.writeString(draft, HEADER + ":" + this.accepted.getFirst()), this.file);
		}
		catch (IOException ex) {
			logger.warn("Cannot write " + this.file + " (" + ex + "), so an operator on this machine can take a backup "
					+ "only through the Actuator. Set 'vr.transport.secret', or make 'java.io.tmpdir' writable");
		}
	}

	/**
	 * Return a shell command that prints the header. A secret among the arguments of curl
	 * would be visible to all users of the machine.
	 * @param exec the prefix that runs a program on the replica's machine
	 */
	String printCommand(String exec) {
		return (this.file != null) ? exec + "cat '" + this.file + "'"
				: "printf %s " + HEADER + ": $VR_TRANSPORT_SECRET";
	}

	/** Return what that command needs on another machine, as the end of a sentence. */
	String prerequisite() {
		return (this.file != null) ? " (for an image without cat, see docs/operations/kubernetes.md)"
				: ", with the group's secret in VR_TRANSPORT_SECRET";
	}

	/**
	 * Check the value of the header, in constant time.
	 */
	boolean matches(@Nullable String header) {
		// Use ISO-8859-1 to recover the header's bytes as the web server received them
		return header != null && this.accepted.stream()
			.anyMatch((secret) -> MessageDigest.isEqual(withoutWhitespace(header, StandardCharsets.ISO_8859_1),
					withoutWhitespace(secret, StandardCharsets.UTF_8)));
	}

	/**
	 * Encode a secret without its whitespace, such as the line breaks of a generated
	 * secret, because neither the shell nor an HTTP header preserves it.
	 */
	private static byte[] withoutWhitespace(String text, Charset charset) {
		return text.replaceAll("\\s", "").getBytes(charset);
	}

	@Override
	public void close() throws IOException {
		if (this.file != null) {
			Files.deleteIfExists(this.file);
		}
	}

}
