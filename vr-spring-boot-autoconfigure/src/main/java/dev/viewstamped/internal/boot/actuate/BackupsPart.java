package dev.viewstamped.internal.boot.actuate;

import java.time.Duration;
import java.util.List;

import dev.viewstamped.internal.feature.backup.BackupDirectory;
import dev.viewstamped.internal.feature.backup.BackupExtension;
import dev.viewstamped.internal.feature.backup.BackupSchedule;
import dev.viewstamped.internal.feature.backup.CompletedBackup;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.BackupHeader;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.spi.actuate.EndpointPart;
import dev.viewstamped.internal.spi.actuate.JsonObject;
import dev.viewstamped.internal.spi.actuate.ReadRequest;
import dev.viewstamped.internal.transport.http.Exchange;
import dev.viewstamped.internal.web.ServletExchange;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/**
 * Implements {@code /actuator/vr/backups} and the {@link VrEndpoint}'s backup download.
 */
public final class BackupsPart implements EndpointPart {

	private static final int MAX_FILES = 1000;

	private final VrNode node;

	private final @Nullable BackupExtension extension;

	/**
	 * Create the part.
	 * @param node the local replica or client
	 * @param extension the backups of the local replica, or {@code null} if this process
	 * keeps no state
	 */
	public BackupsPart(VrNode node, @Nullable BackupExtension extension) {
		this.node = node;
		this.extension = extension;
	}

	/**
	 * Return the action {@code backup}, which responds with a backup.
	 */
	public EndpointPart downloadAction() {
		return new EndpointPart() {

			@Override
			public WebEndpointResponse<OperationResponseBody> write() {
				RequestAttributes attributes = RequestContextHolder.getRequestAttributes();
				return download((attributes != null) ? ServletExchange.of(attributes) : null);
			}

			@Override
			public boolean worksOnWitness() {
				return true;
			}

		};
	}

	/**
	 * Send a backup as the response to an HTTP request.
	 * @param request the request, or {@code null} if the caller does not use HTTP
	 */
	WebEndpointResponse<OperationResponseBody> download(@Nullable Exchange request) {
		if (!this.node.report().kind().keepsState()) {
			return withoutState();
		}
		if (this.extension == null) {
			return EndpointPart.messageResponse(GroupOperations.CONFLICT,
					"This application is only a client of the group and has no state to back up. Ask a replica");
		}
		return (request != null) ? new BackupDownload(request).send(this.extension.backups()) : EndpointPart
			.messageResponse(WebEndpointResponse.STATUS_BAD_REQUEST, "A backup can be downloaded only over HTTP");
	}

	@Override
	public boolean worksOnWitness() {
		return true;
	}

	@Override
	public WebEndpointResponse<OperationResponseBody> read(ReadRequest request) {
		if (!this.node.report().kind().keepsState()) {
			return withoutState();
		}
		BackupExtension backups = this.extension;
		ReplicaReport replica = this.node.report().replica();
		BackupSchedule schedule = (backups != null) ? backups.schedule() : null;
		List<BackupHeader> files = (schedule != null) ? schedule.files() : List.of();
		return new WebEndpointResponse<>(
				new JsonObject().with("running", backups != null && backups.backups().isRunning())
					.with("schedule", schedule, BackupsPart::describe)
					.with("last", (backups != null) ? backups.last() : null, BackupsPart::describe)
					.with("lastFailure", (schedule != null) ? schedule.lastFailure() : null, JsonObject::of)
					.with("files", files.stream().limit(MAX_FILES).map(BackupsPart::describeFile).toList())
					.with("restoredFrom", (replica != null) ? replica.membership().restoredFrom() : null,
							(restored) -> describe(new JsonObject(), restored.backup())));
	}

	private static WebEndpointResponse<OperationResponseBody> withoutState() {
		return EndpointPart.messageResponse(GroupOperations.CONFLICT,
				"This member is a witness that keeps only the log, so it has no state to back up. Ask a full member, "
						+ "or restart the witness with 'vr.witness.keep=state' and an empty directory");
	}

	private static JsonObject describe(BackupSchedule schedule) {
		long millis = schedule.interval().toMillis();
		return new JsonObject().with("directory", schedule.directory().toString())
			.with("intervalSeconds", (millis % 1000 == 0) ? (Object) (millis / 1000) : (Object) (millis / 1000.0))
			.with("retain", schedule.retain());
	}

	private static JsonObject describe(CompletedBackup backup) {
		return describe(new JsonObject(), backup.header()).with("durationMillis", backup.duration(),
				Duration::toMillis);
	}

	private static JsonObject describeFile(BackupHeader header) {
		return describe(new JsonObject().with("name", BackupDirectory.fileName(header)), header);
	}

	private static JsonObject describe(JsonObject target, BackupHeader header) {
		return target.with("time", header.takenAt().toString())
			.with("groupId", Header.format(header.groupId()))
			.with("opNumber", header.opNumber())
			.with("groups", (header.parts() > 0) ? (Object) header.parts() : null)
			.with("sizeBytes", BackupFile.sizeBytes(header));
	}

}
