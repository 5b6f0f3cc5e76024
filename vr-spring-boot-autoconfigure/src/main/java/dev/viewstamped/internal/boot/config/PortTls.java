package dev.viewstamped.internal.boot.config;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

import dev.viewstamped.internal.spi.StartupException;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslOptions;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServerSslBundle;
import org.springframework.core.env.Environment;
import org.springframework.util.Assert;
import org.springframework.util.function.SingletonSupplier;

/**
 * The TLS settings of the port at which the other instances reach this replica. A
 * dedicated port uses {@code vr.transport.ssl-bundle} if that bundle has a key. Otherwise
 * the web server's settings apply.
 */
public final class PortTls {

	private final Supplier<SslBundle> bundle;

	private final String clientAuth;

	private @Nullable Loaded loaded;

	private PortTls(Supplier<SslBundle> bundle, Environment environment) {
		this.bundle = bundle;
		this.clientAuth = environment.getProperty("server.ssl.client-auth", "").strip();
	}

	/**
	 * Return the settings, or {@code null} if the port has no TLS.
	 */
	public static @Nullable PortTls find(@Nullable String transportBundle, Environment environment,
			@Nullable SslBundles named) {
		if (TransportPort.of(environment).own() && transportBundle != null && named != null
				&& named.getBundle(transportBundle).getStores().getKeyStore() != null) {
			return new PortTls(() -> named.getBundle(transportBundle), environment);
		}
		if (!isSetOnServer(environment)) {
			return null;
		}
		// Like the web server, pick up renewed certificates only from a named SSL bundle
		String name = environment.getProperty("server.ssl.bundle");
		if (name == null && !WebStack.SERVER_PRESENT) {
			throw StartupException.ofProperty("vr.transport.ssl-bundle", transportBundle,
					"without a web server, the replica cannot read the key in 'server.ssl'",
					"Put the key into an SSL bundle, and name that in 'vr.transport.ssl-bundle'.");
		}
		return new PortTls(
				(name != null
						&& named != null)
								? () -> named.getBundle(name)
								: SingletonSupplier.of(() -> WebServerSslBundle
									.get(Binder.get(environment).bindOrCreate("server.ssl", Ssl.class), named)),
				environment);
	}

	static boolean isSetOnServer(Environment environment) {
		return environment.getProperty("server.ssl.enabled", Boolean.class, true)
				&& Stream.of("bundle", "key-store", "key-store-type", "certificate")
					.anyMatch((name) -> environment.containsProperty("server.ssl." + name));
	}

	SslBundle bundle() {
		return this.bundle.get();
	}

	public boolean needsClientCertificate() {
		return this.clientAuth.equalsIgnoreCase("need");
	}

	/**
	 * Create the engine for an accepted connection, with the latest certificate.
	 */
	public synchronized SSLEngine createEngine() {
		SslBundle current = bundle();
		if (this.loaded == null || this.loaded.bundle() != current) {
			this.loaded = new Loaded(current, current.createSslContext());
		}
		SSLEngine engine = this.loaded.context().createSSLEngine();
		engine.setUseClientMode(false);
		engine.setNeedClientAuth(needsClientCertificate());
		return restrict(engine, current.getOptions());
	}

	/**
	 * Create the engine for a connection to another instance's port.
	 */
	static SSLEngine createClientEngine(SslBundle bundle, String host, int port) {
		SSLEngine engine = bundle.createSslContext().createSSLEngine(host, port);
		engine.setUseClientMode(true);
		return restrict(engine, bundle.getOptions());
	}

	private static SSLEngine restrict(SSLEngine engine, SslOptions options) {
		if (options.getEnabledProtocols() != null) {
			engine.setEnabledProtocols(supported(options.getEnabledProtocols(), engine.getSupportedProtocols()));
		}
		if (options.getCiphers() != null) {
			engine.setEnabledCipherSuites(supported(options.getCiphers(), engine.getSupportedCipherSuites()));
		}
		return engine;
	}

	/**
	 * Skip the names that the JDK lacks, as Tomcat does with the same bundle.
	 */
	private static String[] supported(String[] wanted, String[] known) {
		String[] names = Stream.of(wanted).filter(List.of(known)::contains).toArray(String[]::new);
		Assert.isTrue(names.length > 0,
				() -> "The JDK supports none of %s in the SSL bundle's options. Use the standard names of JSSE"
					.formatted(List.of(wanted)));
		return names;
	}

	private record Loaded(SslBundle bundle, SSLContext context) {
	}

}
