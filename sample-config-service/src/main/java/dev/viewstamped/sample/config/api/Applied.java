package dev.viewstamped.sample.config.api;

import dev.viewstamped.sample.config.store.ChangeResult;

/**
 * Response to a request that changed entries.
 *
 * @param revision the new revision, or 0 if there was nothing to change
 * @param created the number of entries that were created
 * @param updated the number of entries that were updated
 * @param deleted the number of entries that were deleted
 */
record Applied(long revision, int created, int updated, int deleted) {

	static Applied of(ChangeResult result) {
		return new Applied(result.revision(), result.created(), result.updated(), result.deleted());
	}

}
