package dev.viewstamped.internal.boot.web;

import java.net.Inet6Address;
import java.net.InetAddress;

import dev.viewstamped.internal.boot.config.PortTls;
import dev.viewstamped.internal.boot.config.TransportPath;
import dev.viewstamped.internal.boot.config.TransportPort;
import dev.viewstamped.internal.protocol.replica.options.ShellCommands;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Builds the curl commands that messages suggest for the {@link OperatorEndpoint}.
 */
public final class CurlCommands implements ShellCommands {

	private static final String LOOPBACK = "127.0.0.1";

	private static final int FIRST_LOCAL_PORT = 17_000;

	private static final int LOCAL_PORTS = 10_000;

	private final OperatorSecret secret;

	private final Environment environment;

	private final String options;

	private final String scheme;

	private final String host;

	private final String path;

	public CurlCommands(OperatorSecret secret, TransportPath path, @Nullable PortTls tls, Environment environment) {
		this.secret = secret;
		this.environment = environment;
		// Use -k, because the certificate may not name this machine's local address
		this.options = (tls == null) ? ""
				: " -k" + (tls.needsClientCertificate() ? " --cert tls.crt --key tls.key" : "");
		this.scheme = (tls != null) ? "https" : "http";
		this.host = host(Binder.get(environment).bind("server.address", InetAddress.class).orElse(null));
		this.path = path.full() + OperatorEndpoint.PATH;
	}

	private static String host(@Nullable InetAddress listening) {
		if (listening == null || listening.isAnyLocalAddress()) {
			return LOOPBACK;
		}
		return (listening instanceof Inet6Address) ? "[" + listening.getHostAddress() + "]"
				: listening.getHostAddress();
	}

	/**
	 * {@inheritDoc} An image may have neither curl nor a shell, so in a pod, the command
	 * is one for the operator's machine.
	 */
	@Override
	public String of(String operation, String options) {
		int port = TransportPort.of(this.environment).number();
		if (!CloudPlatform.KUBERNETES.isActive(this.environment)) {
			return "`%s | %s` on its machine (for a container without curl, see docs/operations/security.md)"
				.formatted(this.secret.printCommand(""), curl(options, this.host, port, operation));
		}
		String kubectl = "kubectl" + (this.environment.containsProperty("POD_NAMESPACE")
				? " -n " + this.environment.getProperty("POD_NAMESPACE") : "");
		String pod = this.environment.getProperty("POD_NAME", this.environment.getProperty("HOSTNAME", "<pod>"));
		// A forward to another pod may still run, and must not get this request
		int localPort = FIRST_LOCAL_PORT + Math.floorMod((kubectl + pod).hashCode(), LOCAL_PORTS);
		return "`(%s port-forward pod/%s %s:%s > /dev/null & trap \"kill $!\" EXIT; %s | %s)` on your machine%s"
			.formatted(kubectl, pod, localPort, port, this.secret.printCommand(kubectl + " exec " + pod + " -- "),
					curl("--retry 5 --retry-connrefused " + options, LOOPBACK, localPort, operation),
					this.secret.prerequisite());
	}

	private String curl(String options, String host, int port, String operation) {
		return "curl -sS -H @- --noproxy '*'%s %s '%s://%s:%s%s%s'".formatted(this.options, options, this.scheme, host,
				port, this.path, operation);
	}

}
