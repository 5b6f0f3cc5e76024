package dev.viewstamped.internal.boot.config;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.env.Environment;

/**
 * Supplies the certificates that identify this instance on the connections of its group.
 */
public final class OwnCertificates implements Supplier<List<X509Certificate>> {

	private final List<Supplier<SslBundle>> bundles = new ArrayList<>();

	/**
	 * Find the SSL bundles of the outbound connections and of the listening port.
	 * @param outbound the name of the bundle for outbound connections, if there is one
	 * @param listening whether members connect to this application
	 */
	public OwnCertificates(@Nullable String outbound, boolean listening, Environment environment,
			@Nullable SslBundles named) {
		if (outbound != null && named != null) {
			this.bundles.add(() -> named.getBundle(outbound));
		}
		PortTls port = listening ? PortTls.find(outbound, environment, named) : null;
		if (port != null) {
			this.bundles.add(port::bundle);
		}
	}

	@Override
	public List<X509Certificate> get() {
		return this.bundles.stream()
			.flatMap((bundle) -> chains(bundle.get()).stream())
			.filter(X509Certificate.class::isInstance)
			.map(X509Certificate.class::cast)
			.toList();
	}

	private static List<Certificate> chains(SslBundle bundle) {
		List<Certificate> certificates = new ArrayList<>();
		KeyStore keys = bundle.getStores().getKeyStore();
		String chosen = bundle.getKey().getAlias();
		try {
			for (String alias : (keys != null) ? Collections.list(keys.aliases()) : List.<String>of()) {
				Certificate[] chain = Objects.requireNonNull(keys).getCertificateChain(alias);
				if (chain != null && (chosen == null || chosen.equalsIgnoreCase(alias))) {
					certificates.addAll(List.of(chain));
				}
			}
			return certificates;
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException("Cannot read the certificates of an SSL bundle", ex);
		}
	}

}
