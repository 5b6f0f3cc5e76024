package dev.viewstamped.internal.partitioning.backup;

import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.shard.model.GroupDirectory;
import dev.viewstamped.internal.shard.model.ShardEntry;
import dev.viewstamped.internal.shard.model.ShardJson;
import dev.viewstamped.internal.shard.model.ShardMessage.Pause;
import dev.viewstamped.internal.shard.model.ShardState;
import dev.viewstamped.internal.shard.routing.ShardAdmin;

/**
 * The queries with which the process that writes a backup of all groups calls the
 * {@link PartExport} of each group.
 *
 * @param admin sends the queries
 * @param cut the ID of the backup
 */
record PartQueries(ShardAdmin admin, UUID cut) {

	CompletableFuture<Boolean> reserve(ShardEntry group) {
		return ask(group, Action.RESERVE, 0, 0).thenApply((reply) -> ShardJson.read(reply, Boolean.class));
	}

	/**
	 * Capture the state of a paused group. Until that is done, the query is rejected, and
	 * may be retried as long as the pause lasts.
	 * @return the group's directory, once its state has been captured
	 */
	CompletableFuture<GroupDirectory> capture(ShardEntry group) {
		return ask(group, Action.CAPTURE, 0, 0).thenApply((reply) -> ShardJson.read(reply, GroupDirectory.class));
	}

	CompletableFuture<byte[]> read(ShardEntry group, long opNumber, long offset) {
		return ask(group, Action.READ, opNumber, offset);
	}

	CompletableFuture<Boolean> discard(ShardEntry group) {
		return ask(group, Action.DISCARD, 0, 0).thenApply((_) -> true);
	}

	private CompletableFuture<byte[]> ask(ShardEntry group, Action action, long opNumber, long offset) {
		return this.admin.query(group,
				ShardJson.write(new Request(action, this.cut, group.number(), opNumber, offset)));
	}

	/**
	 * Answer a query at the group that it was sent to.
	 * @return the bytes of the reply, or a {@link Deferral}
	 */
	static Object answer(PartExport export, byte[] query, ShardState applied) {
		Request request = ShardJson.read(query, Request.class);
		try {
			return switch (request.action()) {
				case RESERVE -> ShardJson.write(export.reserve(request.cut()));
				case CAPTURE -> answerCapture(export, request, applied);
				case READ -> export.read(request.cut(), request.opNumber(), request.offset());
				case DISCARD -> {
					export.discard(request.cut());
					yield new byte[0];
				}
			};
		}
		catch (VrException ex) {
			boolean retryable = ex instanceof CommandRejectedException rejection && rejection.isRetryable();
			return new Deferral(retryable ? Deferral.Kind.BUSY : Deferral.Kind.REPLACED,
					String.valueOf(ex.getMessage()), null);
		}
	}

	private static Object answerCapture(PartExport export, Request request, ShardState applied) {
		Pause pause = applied.pause();
		if (pause == null || !pause.cut().equals(request.cut())) {
			return new Deferral(Deferral.Kind.REPLACED,
					"the pause of group %s has ended by itself".formatted(request.group()), null);
		}
		if (ShardAdmin.cutOf(applied::tree) == null) {
			return Deferral.busy("group %s still has %s locks and %s decisions of unfinished transactions".formatted(
					request.group(), applied.tree(ShardState.LOCKS).size(), applied.tree(ShardState.DECISIONS).size()));
		}
		return export.capture(request.cut()) ? ShardJson.write(applied.listing())
				: Deferral.busy("group %s is still capturing its state".formatted(request.group()));
	}

	private enum Action {

		RESERVE, CAPTURE, READ, DISCARD

	}

	private record Request(Action action, UUID cut, int group, long opNumber, long offset) {
	}

}
