package dev.viewstamped.internal.transport;

import java.net.URI;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.util.Objects;
import java.util.stream.Stream;

import javax.net.ssl.SSLException;

import dev.viewstamped.internal.diagnostics.SettingText;
import dev.viewstamped.internal.transport.websocket.TlsSocket.PlainResponseException;
import org.jspecify.annotations.Nullable;

/**
 * Troubleshooting hints for the error message of an outbound connection whose WebSocket
 * upgrade or TLS handshake failed.
 */
final class ConnectHints {

	private static final String EXPECTS_TLS = ". If that port expects TLS, set 'vr.transport.ssl-bundle' in this application";

	private ConnectHints() {
	}

	/**
	 * Return a hint for the HTTP status of a failed WebSocket upgrade.
	 * @param location the redirect target, or {@code null} if the response is not a
	 * redirect
	 * @return the hint to append to the error message, or an empty string if there is
	 * none
	 */
	static String ofStatus(URI endpoint, String status, @Nullable String location) {
		boolean secure = "wss".equals(endpoint.getScheme());
		String path = endpoint.getRawPath();
		return switch (status) {
			case "400" -> secure ? "" : EXPECTS_TLS;
			case "301", "302", "303", "307", "308" ->
				(!secure && location != null && location.startsWith("https:")) ? EXPECTS_TLS : noEndpoint(path);
			case "401", "404" -> noEndpoint(path);
			default -> "";
		};
	}

	private static String noEndpoint(String path) {
		return ". That server has no endpoint at '" + path
				+ "'. Check that it runs a replica with the same 'vr.transport.port', 'vr.transport.path' and context path, and that both sides have "
				+ SettingText.of("vr.transport.secret", "<the same secret>");
	}

	/**
	 * Return a hint for a failed TLS handshake.
	 * @return the hint to append to the error message, or an empty string if there is
	 * none
	 */
	static String ofTls(SSLException failure) {
		if (Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
			.anyMatch((it) -> it instanceof CertPathBuilderException || it instanceof CertPathValidatorException)) {
			return ". The SSL bundle used for outbound connections must trust that certificate";
		}
		return (failure instanceof PlainResponseException)
				? ". That port does not use TLS. Set 'server.ssl.bundle' in that application, or disable TLS in this one"
				: "";
	}

}
