package dev.viewstamped.internal.transport;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Creates key stores with a self-signed certificate for {@code localhost}.
 */
public final class KeyStores {

	/** The password of all key stores. */
	public static final String PASSWORD = "changeit";

	/**
	 * Properties that lower the key derivation cost. The password needs no protection,
	 * and every replica derives keys from it on startup.
	 */
	private static final List<String> ITERATIONS = Stream.of("keyPbe", "certPbe", "mac")
		.map((what) -> "keystore.pkcs12." + what + "IterationCount")
		.toList();

	private KeyStores() {
	}

	/**
	 * Create a PKCS12 key store that trusts its own certificate.
	 * @param name the alias and common name of the certificate
	 * @param file the file to write
	 * @param options further options of keytool
	 */
	public static void create(String name, Path file, String... options)
			throws IOException, InterruptedException, GeneralSecurityException {
		List<String> command = new ArrayList<>();
		command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
		for (String property : ITERATIONS) {
			command.add("-J-D" + property + "=1");
			System.setProperty(property, "1");
		}
		command.addAll(Arrays.asList("-genkeypair", "-alias", name, "-keyalg", "EC", "-dname", "CN=" + name, "-ext",
				"SAN=dns:localhost", "-keystore", file.toString(), "-storetype", "PKCS12", "-storepass", PASSWORD));
		command.addAll(List.of(options));
		Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
		String output = new String(process.getInputStream().readAllBytes());
		assertThat(process.waitFor()).as(output).isZero();
		KeyStore keys = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
		keys.setCertificateEntry("trusted", keys.getCertificate(name));
		try (OutputStream out = Files.newOutputStream(file)) {
			keys.store(out, PASSWORD.toCharArray());
		}
	}

}
