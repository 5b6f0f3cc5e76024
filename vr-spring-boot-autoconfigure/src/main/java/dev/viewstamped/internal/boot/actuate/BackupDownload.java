package dev.viewstamped.internal.boot.actuate;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.Principal;
import java.util.List;
import java.util.Objects;

import dev.viewstamped.VrException;
import dev.viewstamped.internal.feature.backup.BackupBusyException;
import dev.viewstamped.internal.feature.backup.BackupDirectory;
import dev.viewstamped.internal.feature.backup.BackupRefusedException;
import dev.viewstamped.internal.feature.backup.Backups;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.BackupHeader;
import dev.viewstamped.internal.spi.actuate.EndpointPart;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.transport.http.Exchange;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.http.CacheControl;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;

/**
 * Responds to {@code POST /actuator/vr/backup}. It uses the request and response
 * directly, because an Actuator operation cannot set headers, and accepts parameters only
 * from a request that declares a JSON body.
 */
final class BackupDownload {

	private static final Log logger = NonBlockingLog.of(BackupDownload.class);

	private static final String LINEARIZABLE = "linearizable";

	private static final String STALE = "stale";

	private final Exchange exchange;

	/** The response body, or {@code null} until the response headers have been sent. */
	private @Nullable Body body;

	BackupDownload(Exchange exchange) {
		this.exchange = exchange;
	}

	WebEndpointResponse<OperationResponseBody> send(Backups backups) {
		List<String> values = this.exchange.parameters("consistency");
		String consistency = values.isEmpty() ? LINEARIZABLE : String.join(",", values);
		if (!LINEARIZABLE.equalsIgnoreCase(consistency) && !STALE.equalsIgnoreCase(consistency)) {
			return EndpointPart.messageResponse(WebEndpointResponse.STATUS_BAD_REQUEST,
					"consistency must be 'linearizable' or 'stale', but was '%s'"
						.formatted(GroupOperations.truncate(consistency)));
		}
		try {
			BackupHeader header = backups.take(STALE.equalsIgnoreCase(consistency), this::write);
			Objects.requireNonNull(this.body).finish();
			logger.info("Sent the backup %s (%s bytes) to %s".formatted(BackupDirectory.fileName(header),
					BackupFile.sizeBytes(header), recipient()));
		}
		catch (BackupBusyException | BackupRefusedException ex) {
			return EndpointPart.messageResponse(GroupOperations.CONFLICT, String.valueOf(ex.getMessage()));
		}
		catch (IOException | VrException ex) {
			if (this.body == null) {
				return EndpointPart.messageResponse(WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE,
						String.valueOf(ex.getMessage()));
			}
			logger.warn("The backup that %s was downloading is incomplete: %s".formatted(recipient(), ex.getMessage()));
		}
		return new WebEndpointResponse<>(WebEndpointResponse.STATUS_OK);
	}

	private String recipient() {
		Principal user = this.exchange.user();
		return ((user != null) ? WriteAuthorization.describe(user) + " at " : "") + this.exchange.remoteAddress();
	}

	private void write(BackupHeader header, BackupDirectory.Content content) throws IOException {

		HttpHeaders headers = new HttpHeaders();
		headers.setContentType(MediaType.APPLICATION_OCTET_STREAM);
		headers.setContentLength(BackupFile.sizeBytes(header));
		headers
			.setContentDisposition(ContentDisposition.attachment().filename(BackupDirectory.fileName(header)).build());
		headers.setCacheControl(CacheControl.noStore());
		this.body = new Body(this.exchange.respond(WebEndpointResponse.STATUS_OK, headers, false));
		content.writeTo(this.body);
	}

	/**
	 * Holds back the last byte until the backup has ended. Otherwise a client that asks
	 * for the next backup immediately could find this one still running.
	 */
	private static final class Body extends FilterOutputStream {

		private int held = -1;

		Body(OutputStream out) {
			super(out);
		}

		@Override
		public void write(int value) throws IOException {
			write(new byte[] { (byte) value }, 0, 1);
		}

		@Override
		public void write(byte[] bytes, int offset, int length) throws IOException {
			if (length > 0) {
				if (this.held >= 0) {
					this.out.write(this.held);
				}
				this.out.write(bytes, offset, length - 1);
				this.held = Byte.toUnsignedInt(bytes[offset + length - 1]);
			}
		}

		void finish() throws IOException {
			this.out.write(this.held);
			flush();
		}

	}

}
