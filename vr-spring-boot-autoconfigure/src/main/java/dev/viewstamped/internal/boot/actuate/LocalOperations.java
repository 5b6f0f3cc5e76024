package dev.viewstamped.internal.boot.actuate;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.viewstamped.internal.feature.backup.BackupExtension;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.spi.actuate.EndpointPart;
import dev.viewstamped.internal.transport.http.Exchange;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.http.HttpHeaders;

/**
 * The operations of the {@link VrEndpoint} that an operator on a replica's machine can
 * perform even if that endpoint is not available.
 */
public final class LocalOperations {

	private final BackupsPart backups;

	private final RecoveryOperation recovery;

	private final GroupOperations operations;

	public LocalOperations(ReplicaGroup group) {
		this.recovery = new RecoveryOperation(group.node(), group.settings().links().number());
		this.operations = new GroupOperations(group.node());
		this.backups = new BackupsPart(group.node(), group.extension(BackupExtension.class).orElse(null));
	}

	/**
	 * Perform an operation, and send its response.
	 * @param arguments the fields of the request's body
	 */
	public void perform(String operation, Map<String, Object> arguments, Exchange exchange) throws IOException {
		WebEndpointResponse<OperationResponseBody> result = switch (operation) {
			case "backup" -> this.backups.download(exchange);
			case RecoveryOperation.NAME -> this.recovery.perform(texts(arguments.get(RecoveryOperation.GONE)));
			case "repair" -> this.operations.repair();
			default -> EndpointPart.messageResponse(WebEndpointResponse.STATUS_NOT_FOUND,
					"There is no operation '%s'. Use 'backup', 'recovery' or 'repair'"
						.formatted(GroupOperations.truncate(operation)));
		};
		// The body is null after a backup download, which has sent its own response
		if (result.getBody() != null) {
			exchange.sendJson(result.getStatus(), new HttpHeaders(), result.getBody());
		}
	}

	private static List<String> texts(@Nullable Object argument) {
		return ((argument instanceof List<?> list) ? list.stream() : Stream.ofNullable(argument)).map(String::valueOf)
			.toList();
	}

}
