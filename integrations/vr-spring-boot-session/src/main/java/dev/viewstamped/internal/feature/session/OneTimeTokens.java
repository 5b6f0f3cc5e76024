package dev.viewstamped.internal.feature.session;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;

import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.feature.session.LoginCommands.IssueOneTimeToken;
import dev.viewstamped.internal.feature.session.LoginCommands.IssuedToken;
import dev.viewstamped.internal.spi.HandlerRefusal;
import org.jspecify.annotations.Nullable;

/**
 * Stores the hashes of one-time tokens, with low limits since any caller can add them.
 */
final class OneTimeTokens {

	/** The limit for a user name, which is the maximum length of an email address. */
	private static final int MAX_USER_BYTES = 254;

	/**
	 * Limits the number of stored one-time tokens to one for each 16 KiB of the state
	 * quota for HTTP sessions. A token takes at most 400 bytes.
	 */
	private static final int SHARE_BYTES_PER_TOKEN = 16 * 1024;

	private static final int MAX_REMOVED = 16;

	private final ReplicatedMap<UUID, IssuedToken> tokens;

	private final ReplicatedMap<Expiry, Boolean> expiries;

	OneTimeTokens(ReplicatedState state) {
		this.tokens = state.map("vr.session.one-time-tokens", UUID.class, IssuedToken.class);
		this.expiries = state.map("vr.session.one-time-expiry", Expiry.class, Boolean.class);
	}

	IssuedToken issue(IssueOneTimeToken command, Instant now, long shareBytes) {
		if (command.user().getBytes(StandardCharsets.UTF_8).length > MAX_USER_BYTES) {
			throw new HandlerRefusal(
					"The user name of a one-time token may have at most %s bytes".formatted(MAX_USER_BYTES),
					Reason.TOO_LARGE);
		}
		this.expiries.entries()
			.map(Map.Entry::getKey)
			.takeWhile((expiry) -> expiry.millis() < now.toEpochMilli())
			.limit(MAX_REMOVED)
			.toList()
			.forEach((expiry) -> consume(expiry.hash(), now));
		if (this.tokens.size() >= shareBytes / SHARE_BYTES_PER_TOKEN) {
			throw new HandlerRefusal(("%s one-time tokens are unused, which is the limit. Limit the rate of their "
					+ "requests, or raise 'vr.limits.state-size'")
				.formatted(this.tokens.size()), Reason.BUSY);
		}
		IssuedToken token = new IssuedToken(command.user(),
				Math.addExact(now.toEpochMilli(), command.lifetimeMillis()));
		this.tokens.put(command.hash(), token);
		this.expiries.put(new Expiry(token.expiryMillis(), command.hash()), true);
		return token;
	}

	@Nullable IssuedToken consume(UUID hash, Instant now) {
		IssuedToken token = this.tokens.get(hash);
		if (token == null) {
			return null;
		}
		this.tokens.remove(hash);
		this.expiries.remove(new Expiry(token.expiryMillis(), hash));
		return (token.expiryMillis() >= now.toEpochMilli()) ? token : null;
	}

	record Expiry(long millis, UUID hash) {
	}

}
