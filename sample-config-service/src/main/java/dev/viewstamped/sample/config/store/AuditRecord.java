package dev.viewstamped.sample.config.store;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

/**
 * One action in the audit log. It contains no values.
 *
 * @param revision the op-number of the action
 * @param time the replicated time of the action
 * @param author the user name, if known
 * @param action the kind of action, such as {@code put} or {@code reveal}
 * @param application the application that an action without changes concerns, or
 * {@code null} if it concerns the whole service
 * @param comment the start of the writer's comment, or a description of the action
 * @param changes the entries that the action changed
 */
public record AuditRecord(long revision, Instant time, @Nullable String author, String action,
		@Nullable String application, @Nullable String comment, List<KeyChange> changes) {

	/**
	 * Return the part of this record that concerns the given applications.
	 * @return the part, or an empty optional if there is none
	 */
	public Optional<AuditRecord> within(Scope scope) {
		if (this.changes.isEmpty()) {
			boolean visible = (this.application != null) ? scope.includes(this.application) : scope.all();
			return visible ? Optional.of(this) : Optional.empty();
		}
		List<KeyChange> visible = this.changes.stream()
			.filter((change) -> scope.includes(change.application()))
			.toList();
		return visible.isEmpty() ? Optional.empty() : Optional
			.of(new AuditRecord(this.revision, this.time, this.author, this.action, null, this.comment, visible));
	}

}
