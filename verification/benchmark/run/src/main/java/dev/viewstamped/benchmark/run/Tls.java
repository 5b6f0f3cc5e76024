package dev.viewstamped.benchmark.run;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Sets up TLS for replicas and clients with a Spring Boot SSL bundle.
 */
final class Tls {

	private Tls() {
	}

	/**
	 * Generate a self-signed certificate for the loopback address.
	 * @param directory the directory for the key store
	 * @return the JVM flags with which a process presents and trusts that certificate
	 */
	static List<String> flags(Path directory) throws IOException, InterruptedException {
		Path store = directory.resolve("tls.p12").toAbsolutePath();
		String password = UUID.randomUUID().toString();
		Process keytool = new ProcessBuilder(Jvm.tool("keytool"), "-genkeypair", "-alias", "vr", "-keyalg", "EC",
				"-dname", "CN=vr", "-ext", "san=ip:127.0.0.1", "-validity", "7", "-keystore", store.toString(),
				"-storepass", password)
			.redirectErrorStream(true)
			.start();
		String output = keytool.inputReader().lines().collect(Collectors.joining("\n"));
		if (keytool.waitFor() != 0) {
			throw new IOException("keytool failed: " + output);
		}
		Path trusted = trustStore(store, password.toCharArray());
		String bundle = "-Dspring.ssl.bundle.jks.vr.";
		return List.of(bundle + "keystore.location=file:" + store, bundle + "keystore.password=" + password,
				bundle + "truststore.location=file:" + trusted, bundle + "truststore.password=" + password,
				"-Dserver.ssl.bundle=vr", "-Dvr.transport.ssl-bundle=vr");
	}

	/**
	 * Copy the certificate to a store of its own, because Tomcat does not trust the
	 * certificate of a key entry.
	 */
	private static Path trustStore(Path keyStore, char[] password) throws IOException {
		Path file = keyStore.resolveSibling("trusted.p12");
		try (OutputStream out = Files.newOutputStream(file)) {
			KeyStore trusted = KeyStore.getInstance("PKCS12");
			trusted.load(null, null);
			trusted.setCertificateEntry("vr", KeyStore.getInstance(keyStore.toFile(), password).getCertificate("vr"));
			trusted.store(out, password);
			return file;
		}
		catch (GeneralSecurityException ex) {
			throw new IOException("Cannot create " + file, ex);
		}
	}

}
