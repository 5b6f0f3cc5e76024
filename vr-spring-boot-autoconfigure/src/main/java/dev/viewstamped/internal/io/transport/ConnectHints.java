package dev.viewstamped.internal.io.transport;

import java.net.URI;

import org.jspecify.annotations.Nullable;

/**
 * Troubleshooting hints for the error message of an outbound connection whose WebSocket
 * upgrade or TLS handshake has failed.
 */
final class ConnectHints {

	private static final String EXPECTS_TLS = ". If that port expects TLS, set 'vr.transport.ssl-bundle' in this application";

	private ConnectHints() {
	}

	/**
	 * What to do about an answer to the opening handshake.
	 * @param location where the answer redirects to; {@code null} if it does not
	 * @return what comes after a sentence about the answer; empty where there is no
	 * advice
	 */
	static String ofStatus(URI endpoint, String status, @Nullable String location) {
		boolean secure = "wss".equals(endpoint.getScheme());
		String path = endpoint.getRawPath();
		return switch (status) {
			case "400" -> secure ? "" : EXPECTS_TLS;
			case "301", "302", "303", "307", "308" ->
				(!secure && location != null && location.startsWith("https:")) ? EXPECTS_TLS : permit(path);
			case "401" -> permit(path);
			case "403" -> permit(path) + ". Without 'vr.transport.secret', that application only accepts "
					+ "connections from its own machine";
			case "404" -> ". That server has no endpoint at '" + path
					+ "'. Check that it runs a replica with the same 'vr.transport.path' and context path";
			default -> "";
		};
	}

	private static String permit(String path) {
		return ". Permit '" + path.substring(0, path.lastIndexOf('/'))
				+ "/**' in the security configuration of that application";
	}

	/**
	 * What to do about a TLS handshake that failed.
	 * @return what comes after it; empty where there is no advice
	 */
	static String ofTls(@Nullable String problem) {
		if (problem == null) {
			return "";
		}
		if (problem.contains("unrecognized SSL message")) {
			return ". That port does not use TLS. Set 'server.ssl.bundle' in that application, or "
					+ "disable TLS in this one";
		}
		return problem.contains("PKIX path")
				? ". The SSL bundle used for outbound connections must trust that certificate" : "";
	}

}
