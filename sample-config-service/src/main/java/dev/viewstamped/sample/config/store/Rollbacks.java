package dev.viewstamped.sample.config.store;

import java.util.List;

import dev.viewstamped.Command;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.sample.config.store.Versions.FindVersion;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * Gives entries their earlier values again, as a new revision. The commands name the
 * revision instead of containing the values. They are therefore small, and a retry is a
 * replay even if the history no longer has that revision.
 */
@Component
public class Rollbacks {

	private final ConfigStore store;

	private final Versions versions;

	private final AuditLog audit;

	Rollbacks(ConfigStore store, Versions versions, AuditLog audit) {
		this.store = store;
		this.versions = versions;
		this.audit = audit;
	}

	@ReplicatedCommand("history.roll-back")
	ChangeResult rollBack(RollBackEntry command) {
		Version version = this.versions.version(new FindVersion(command.id(), command.revision()))
			.orElseThrow(() -> UnknownRevisionException.ofEntry(command.id(), command.revision()));
		Change change = restore(command.id(), version, command.precondition());
		boolean deleted = this.store.get(command.id()) == null;
		return apply(List.of(deleted ? change.at(version.position()) : change), command.comment(), command.author());
	}

	@ReplicatedCommand("history.undo")
	ChangeResult undo(UndoRevision command) {
		AuditRecord record = this.audit.get(command.revision());
		if (record == null || record.changes().isEmpty()) {
			throw new UnknownRevisionException("The audit log has no change with the revision " + command.revision());
		}
		if (!record.changes().stream().map(KeyChange::application).allMatch(command.editable()::includes)) {
			throw new OutOfScopeException(
					"This request requires the role 'editor' for every application that the revision changed");
		}
		return apply(record.changes().stream().map((change) -> reverse(change, record.revision())).toList(),
				command.comment(), command.author());
	}

	/**
	 * Return the opposite of a change, on the condition that its entry is still as the
	 * revision left it.
	 */
	private Change reverse(KeyChange change, long revision) {
		Precondition unchanged = Precondition.atRevision((change.type() != KeyChange.Type.DELETED) ? revision : 0);
		if (change.type() == KeyChange.Type.CREATED) {
			return Change.delete(change.id(), unchanged);
		}
		Version previous = this.versions.version(new FindVersion(change.id(), change.previousRevision()))
			.orElseThrow(() -> new RefusedChangeException(
					"The previous version of '%s' is no longer in the history. Roll back the other entries one by one"
						.formatted(change.id().path())));
		return restore(change.id(), previous, unchanged).at(previous.position());
	}

	private static Change restore(EntryId id, Version version, Precondition precondition) {
		Content content = version.content();
		return (content != null) ? Change.put(id, content, precondition) : Change.delete(id, precondition);
	}

	private ChangeResult apply(List<Change> changes, String comment, @Nullable String author) {
		return this.store.apply(new ApplyChanges("rollback", changes, comment, author, null));
	}

	/**
	 * Command that gives an entry the value of an earlier version. An existing entry
	 * stays in place, and a deleted one returns to the position of that version.
	 *
	 * @param id the entry
	 * @param revision the revision of that version
	 * @param precondition the condition on the current version
	 * @param comment the reason for the change
	 * @param author the user, if there is one
	 * @param idempotencyKey the key that identifies a retry
	 */
	public record RollBackEntry(EntryId id, long revision, Precondition precondition, String comment,
			@Nullable String author, @IdempotencyKey @Nullable String idempotencyKey) implements Command<ChangeResult> {

	}

	/**
	 * Command that undoes all changes of a revision, unless one of its entries has
	 * changed again.
	 *
	 * @param revision the revision to undo
	 * @param editable the applications that the user may change
	 * @param comment the reason for the change
	 * @param author the user, if there is one
	 * @param idempotencyKey the key that identifies a retry
	 */
	public record UndoRevision(long revision, Scope editable, String comment, @Nullable String author,
			@IdempotencyKey @Nullable String idempotencyKey) implements Command<ChangeResult> {

	}

}
