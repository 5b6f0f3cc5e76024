package dev.viewstamped.internal.boot.web;

import java.net.Inet6Address;
import java.net.InetAddress;

import dev.viewstamped.internal.boot.config.PortTls;
import dev.viewstamped.internal.boot.config.TransportPath;
import dev.viewstamped.internal.boot.config.TransportPort;
import dev.viewstamped.internal.protocol.replica.options.ShellCommands;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Builds the curl commands that messages suggest for the {@link OperatorEndpoint}.
 */
public final class CurlCommands implements ShellCommands {

	private final OperatorSecret secret;

	private final Environment environment;

	private final String options;

	private final String schemeAndHost;

	private final String path;

	public CurlCommands(OperatorSecret secret, TransportPath path, @Nullable PortTls tls, Environment environment) {
		this.secret = secret;
		this.environment = environment;
		// Use -k, because the certificate may not name this machine's local address
		this.options = (tls == null) ? ""
				: " -k" + (tls.needsClientCertificate() ? " --cert tls.crt --key tls.key" : "");
		this.schemeAndHost = ((tls != null) ? "https://" : "http://")
				+ host(Binder.get(environment).bind("server.address", InetAddress.class).orElse(null));
		this.path = path.full() + OperatorEndpoint.PATH;
	}

	private static String host(@Nullable InetAddress listening) {
		if (listening == null || listening.isAnyLocalAddress()) {
			return "127.0.0.1";
		}
		return (listening instanceof Inet6Address) ? "[" + listening.getHostAddress() + "]"
				: listening.getHostAddress();
	}

	@Override
	public String of(String operation, String options) {
		return "`%s | curl -sS -H @- --noproxy '*'%s %s '%s:%s%s%s'` on its machine".formatted(
				this.secret.printCommand(), this.options, options, this.schemeAndHost,
				TransportPort.of(this.environment).number(), this.path, operation);
	}

}
