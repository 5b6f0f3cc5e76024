package dev.viewstamped.internal.protocol.replica.report;

import java.util.List;

import dev.viewstamped.internal.protocol.model.Member;
import org.jspecify.annotations.Nullable;

/**
 * The part of a replica's report that exists only if it has an arbiter.
 *
 * @param checked whether this replica has ever used the arbiter in its group
 * @param failure why the latest call has failed, or {@code null} if it has succeeded
 * @param unconfirmed the other voters that are not known to use the same arbiter
 * @param lost whether the other of two voters has won the right to continue alone
 */
public record ArbiterReport(boolean checked, @Nullable String failure, List<Member> unconfirmed, boolean lost) {

	/**
	 * Return whether this replica could take over from any other voter, as far as it
	 * knows.
	 */
	public boolean isReady() {
		return this.checked && this.failure == null && this.unconfirmed.isEmpty() && !this.lost;
	}

}
