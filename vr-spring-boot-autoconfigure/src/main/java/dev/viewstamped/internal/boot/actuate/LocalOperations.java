package dev.viewstamped.internal.boot.actuate;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.viewstamped.internal.feature.backup.BackupExtension;
import dev.viewstamped.internal.group.ReplicaGroup;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.web.context.request.ServletRequestAttributes;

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
	 * Perform an operation.
	 * @param arguments the fields of the request's body
	 * @return the response, which has no body if the operation has sent its own
	 */
	public WebEndpointResponse<OperationResponseBody> perform(String operation, Map<String, Object> arguments,
			ServletRequestAttributes request) {
		return switch (operation) {
			case "backup" -> this.backups.download(request);
			case RecoveryOperation.NAME -> this.recovery.perform(texts(arguments.get(RecoveryOperation.GONE)));
			case "repair" -> this.operations.repair();
			default -> GroupOperations.messageResponse(WebEndpointResponse.STATUS_NOT_FOUND,
					"There is no operation '%s'. Use 'backup', 'recovery' or 'repair'"
						.formatted(GroupOperations.truncate(operation)));
		};
	}

	private static List<String> texts(@Nullable Object argument) {
		return ((argument instanceof List<?> list) ? list.stream() : Stream.ofNullable(argument)).map(String::valueOf)
			.toList();
	}

}
