package dev.viewstamped.sample.config.file;

import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import dev.viewstamped.sample.config.store.Imports.Difference;
import dev.viewstamped.sample.config.store.Imports.ImportSources;
import dev.viewstamped.sample.config.web.ApiException;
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
	 * Check the size of a command and of its changes.
	 * @throws ApiException if either is too large
	 */
	void requireFits(ImportSources command, List<Difference> differences) {
		long commentBytes = sizeOf(command.comment()) + sizeOf(command.author());
		require(sizeOf(command.sources()) + commentBytes + ENVELOPE_BYTES, this.maxCommand,
				"its keys and values (vr.limits.command-size)");
		require(differences.stream()
			.mapToLong((difference) -> CHANGE_BYTES + PATHS_PER_CHANGE * sizeOf(difference.id().path())
					+ sizeOf(difference.previous()) + sizeOf(difference.next()) + 2 * commentBytes)
			.sum(), MAX_CHANGES, "its changes, each with its history and the comment");
	}

	private static void require(long bytes, DataSize limit, String purpose) {
		if (bytes > limit.toBytes()) {
			throw ApiException.tooLarge(("The import needs about %s bytes for %s, but one revision is limited to %s. "
					+ "Import a few applications at a time with the parameter 'only', or split the file. Nothing was changed")
				.formatted(bytes, purpose, limit.toBytes()));
		}
	}

	private static long sizeOf(@Nullable Object value) {
		return JsonMapper.shared().writeValueAsBytes(value).length;
	}

}
