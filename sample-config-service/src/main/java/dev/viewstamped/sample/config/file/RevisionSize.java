package dev.viewstamped.sample.config.file;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import dev.viewstamped.sample.config.store.ApplyChanges;
import dev.viewstamped.sample.config.store.Change;
import dev.viewstamped.sample.config.store.Imports.Difference;
import dev.viewstamped.sample.config.store.Imports.ImportSources;
import dev.viewstamped.sample.config.web.ApiException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.unit.DataSize;

/**
 * Estimates whether the group would accept an import as one revision, so that its dry run
 * can already say so.
 */
final class RevisionSize {

	/** Room in a command for the caller's context and the idempotency key. */
	private static final int ENVELOPE_BYTES = 2048;

	/** The library's limit on what one command changes. */
	private static final DataSize MAX_CHANGES = DataSize.ofMegabytes(16);

	/** What a change adds to the entry, its history and the audit log, without texts. */
	private static final int CHANGE_BYTES = 600;

	/** How often these repeat the path of an entry. */
	private static final int PATHS_PER_CHANGE = 5;

	private final DataSize maxCommand;

	RevisionSize(DataSize maxCommand) {
		this.maxCommand = maxCommand;
	}

	/**
	 * Return the refusal of a command if it or its changes are too large.
	 */
	Optional<ApiException> refusalOf(ImportSources command, List<Difference> differences) {
		long commentBytes = commentBytes(command);
		return refusal(sizeOf(command.sources()) + commentBytes + ENVELOPE_BYTES, this.maxCommand,
				"its keys and values (vr.limits.command-size)")
			.or(() -> refusal(
					differences.stream().mapToLong((difference) -> changeBytes(difference, commentBytes)).sum(),
					MAX_CHANGES, "its changes, each with its history and the comment"));
	}

	/**
	 * Divide the changes of an import into commands that each fit into a revision.
	 */
	List<ApplyChanges> split(ImportSources command, List<Difference> differences) {
		long commentBytes = commentBytes(command);
		List<List<Change>> parts = new ArrayList<>();
		long commandRoom = 0;
		long changeRoom = 0;
		for (Difference difference : differences) {
			long commandBytes = sizeOf(difference.change()) + ",".length();
			long changeBytes = changeBytes(difference, commentBytes);
			if (commandBytes > commandRoom || changeBytes > changeRoom) {
				parts.add(new ArrayList<>());
				commandRoom = this.maxCommand.toBytes() - commentBytes - ENVELOPE_BYTES;
				changeRoom = MAX_CHANGES.toBytes();
			}
			parts.get(parts.size() - 1).add(difference.change());
			commandRoom -= commandBytes;
			changeRoom -= changeBytes;
		}
		return parts.stream()
			.map((changes) -> new ApplyChanges(ApplyChanges.IMPORT, changes, command.comment(), command.author(), null))
			.toList();
	}

	private static long commentBytes(ImportSources command) {
		return sizeOf(command.comment()) + sizeOf(command.author());
	}

	private static long changeBytes(Difference difference, long commentBytes) {
		return CHANGE_BYTES + PATHS_PER_CHANGE * sizeOf(difference.id().path()) + sizeOf(difference.previous())
				+ sizeOf(difference.next()) + 2 * commentBytes;
	}

	private static Optional<ApiException> refusal(long bytes, DataSize limit, String purpose) {
		if (bytes <= limit.toBytes()) {
			return Optional.empty();
		}
		return Optional
			.of(ApiException.tooLarge(("The import needs about %s bytes for %s, but one revision is limited to %s. "
					+ "Import a few applications at a time with the parameter 'only', or split the file. Nothing was changed")
				.formatted(bytes, purpose, limit.toBytes())));
	}

	private static long sizeOf(@Nullable Object value) {
		return JsonMapper.shared().writeValueAsBytes(value).length;
	}

}
