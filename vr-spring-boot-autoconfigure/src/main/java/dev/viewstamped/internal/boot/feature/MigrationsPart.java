package dev.viewstamped.internal.boot.feature;

import java.util.List;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.boot.actuate.GroupOperations;
import dev.viewstamped.internal.feature.maintenance.Inventory.MigrationState;
import dev.viewstamped.internal.feature.maintenance.Inventory.MigrationSummary;
import dev.viewstamped.internal.feature.maintenance.Job;
import dev.viewstamped.internal.feature.maintenance.MaintenanceCommands.RecordFailure;
import dev.viewstamped.internal.feature.maintenance.MaintenanceCommands.RunBatch;
import dev.viewstamped.internal.feature.maintenance.MapQueries.TakeInventory;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.spi.actuate.EndpointPart;
import dev.viewstamped.internal.spi.actuate.JsonObject;
import dev.viewstamped.internal.spi.actuate.ReadRequest;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * Implements {@code /actuator/vr/migrations}. An item is the name of a map, a slash, and
 * the name of a migration.
 */
final class MigrationsPart implements EndpointPart {

	private final VrOperations operations;

	private final VrNode node;

	MigrationsPart(VrOperations operations, VrNode node) {
		this.node = node;
		this.operations = operations;
	}

	@Override
	public WebEndpointResponse<OperationResponseBody> read(ReadRequest request) {
		List<MigrationSummary> migrations = this.operations.query(new TakeInventory(), ReadOptions.stale())
			.migrations();
		return new WebEndpointResponse<>(new JsonObject().with("migrations",
				migrations.stream().map((migration) -> describe(migration, request)).toList()));
	}

	private JsonObject describe(MigrationSummary migration, ReadRequest request) {
		return JsonObject.of(migration)
			.with("waitingFor", migration.explainWait(this.node.report().replica()))
			.with("failure", migration.failure(), request::loggedFailure);
	}

	/**
	 * Retry a migration that has failed. A batch that succeeds clears the failure, after
	 * which the primary continues by itself.
	 */
	@Override
	public WebEndpointResponse<OperationResponseBody> write(String item) {
		MigrationSummary migration = find(item);
		if (migration == null) {
			return EndpointPart.messageResponse(WebEndpointResponse.STATUS_NOT_FOUND,
					"The path does not end with the names of a map and one of its migrations");
		}
		Job job = new Job(Job.Kind.MIGRATION, migration.map(), migration.name());
		if (!hasFailed(migration)) {
			return refuse(job, "has not failed, so it cannot be retried");
		}
		try {
			if (this.operations.execute(new RunBatch(job, 1)) == 0 && hasFailed(find(item))) {
				return refuse(job,
						"cannot be retried, because the primary does not declare it, or must run another one first");
			}
		}
		catch (CommandFailedException ex) {
			// The message contains a map key, which this caller may not be allowed to
			// see. Store it with the migration, where reads mask it, instead of returning
			// it
			this.operations.execute(new RecordFailure(job, String.valueOf(ex.getMessage())));
			return refuse(job, "has failed again. See /actuator/vr/migrations, or the log of the primary");
		}
		return EndpointPart.messageResponse(GroupOperations.ACCEPTED, "The %s continues".formatted(job));
	}

	private @Nullable MigrationSummary find(String item) {
		return this.operations.query(new TakeInventory(), ReadOptions.linearizable())
			.migrations()
			.stream()
			.filter((migration) -> item.equals(migration.map() + "/" + migration.name()))
			.findFirst()
			.orElse(null);
	}

	private static boolean hasFailed(@Nullable MigrationSummary migration) {
		return migration != null && migration.state() == MigrationState.FAILED;
	}

	private static WebEndpointResponse<OperationResponseBody> refuse(Job job, String reason) {
		return EndpointPart.messageResponse(GroupOperations.CONFLICT, "The %s %s".formatted(job, reason));
	}

}
