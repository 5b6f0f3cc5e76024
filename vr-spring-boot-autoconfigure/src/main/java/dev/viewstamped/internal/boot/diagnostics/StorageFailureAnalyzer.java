package dev.viewstamped.internal.boot.diagnostics;

import dev.viewstamped.internal.storage.StorageException;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * Failure analyzer for a {@link StorageException}.
 */
class StorageFailureAnalyzer extends AbstractFailureAnalyzer<StorageException> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, StorageException cause) {
		return new FailureAnalysis(cause.getMessage() + ". The data in the directory was not changed",
				cause.getRemedy() + ".", cause);
	}

}
