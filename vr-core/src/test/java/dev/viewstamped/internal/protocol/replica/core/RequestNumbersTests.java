package dev.viewstamped.internal.protocol.replica.core;

import java.util.UUID;

import dev.viewstamped.internal.protocol.replica.Entries;
import dev.viewstamped.internal.protocol.replica.LoneReplica;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.internal.protocol.replica.Entries.register;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

/**
 * Tests for {@link RequestNumbers} on a backup with a faulty or malicious client.
 */
class RequestNumbersTests {

	private static final UUID A = new UUID(0, 1);

	/**
	 * The backup forwarded request 1, and the primary rejected it. The client then
	 * acknowledges a huge number of requests to the primary, and sends the next request
	 * to the backup without any acknowledgement.
	 */
	@Test
	void backupTracksWidelySpacedRequestNumbers() {
		LoneReplica backup = new LoneReplica(1);
		backup.applyAll(register(1, A));
		backup.request(A, 1, 1, 0, "x");
		long many = 1L << 40;
		backup.applyAll(Entries.acknowledge(2, A, 1, many));
		assertThatCode(() -> backup.request(A, 1, many + 1, 0, "y")).doesNotThrowAnyException();
		assertThat(backup.applier.inFlight().isReplyDelegated(1, many + 1)).isTrue();
	}

}
