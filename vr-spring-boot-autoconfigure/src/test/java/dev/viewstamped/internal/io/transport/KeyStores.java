package dev.viewstamped.internal.io.transport;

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
 * Makes key stores with a certificate of this machine, which is its own authority.
 */
public final class KeyStores {

	/** Of all stores. */
	public static final String PASSWORD = "changeit";

	/**
	 * Nobody guesses the password, and each copy that starts would derive keys from it.
	 */
	private static final List<String> ITERATIONS = Stream.of("keyPbe", "certPbe", "mac")
		.map((what) -> "keystore.pkcs12." + what + "IterationCount")
		.toList();

	private KeyStores() {
	}

	/**
	 * Make a store of type PKCS12 that trusts its own certificate.
	 * @param name alias and owner of the certificate
	 * @param file where to write it
	 */
	public static void make(String name, Path file) throws IOException, InterruptedException, GeneralSecurityException {
		List<String> command = new ArrayList<>();
		command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
		for (String property : ITERATIONS) {
			command.add("-J-D" + property + "=1");
			System.setProperty(property, "1");
		}
		command.addAll(Arrays.asList("-genkeypair", "-alias", name, "-keyalg", "EC", "-dname", "CN=" + name, "-ext",
				"SAN=dns:localhost", "-keystore", file.toString(), "-storetype", "PKCS12", "-storepass", PASSWORD));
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
