package dev.viewstamped.internal.feature.session;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.feature.session.LoginCommands.SaveTokens;
import dev.viewstamped.internal.spi.BinaryValue;
import dev.viewstamped.internal.spi.InternalCommandContext;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

/**
 * The OAuth2 tokens of users. Those of a user without a session are orphans, which may be
 * evicted.
 */
final class UserTokens {

	/**
	 * How long new OAuth2 tokens of a user without an HTTP session are protected from
	 * eviction. A login stores the tokens before it saves the session.
	 */
	private static final Duration LOGIN_TIME = Duration.ofMinutes(1);

	/**
	 * How long the tokens of a user without a session are kept, even if there is room.
	 */
	private static final Duration MAX_ORPHAN_AGE = Duration.ofDays(7);

	private final ReplicatedMap<String, Tokens> tokens;

	private final ReplicatedMap<Orphan, Boolean> orphans;

	UserTokens(ReplicatedState state) {
		this.tokens = state.map("vr.session.tokens", String.class, Tokens.class);
		this.orphans = state.map("vr.session.orphans", Orphan.class, Boolean.class);
	}

	byte @Nullable [] find(String user, UUID client) {
		Tokens found = this.tokens.get(user);
		return (found != null) ? found.byClient().packed().get(client.toString()) : null;
	}

	boolean hasAny(String user) {
		return this.tokens.containsKey(user);
	}

	void save(SaveTokens command, boolean hasSession, Instant now) {
		evictOldest(now.minus(MAX_ORPHAN_AGE), command.user());
		Tokens before = this.tokens.get(command.user());
		StoredAttributes byClient = ((before != null) ? before.byClient() : StoredAttributes.NONE)
			.with(Collections.singletonMap(command.client().toString(), command.packed()));
		replace(command.user(), new Tokens(hasSession ? 0 : now.plus(LOGIN_TIME).toEpochMilli(), byClient));
	}

	/** Record whether a user who has tokens has a session now. */
	void onSessionsChanged(String user, boolean hasSession, Instant now) {
		Tokens before = Objects.requireNonNull(this.tokens.get(user));
		replace(user, new Tokens(hasSession ? 0 : now.toEpochMilli(), before.byClient()));
	}

	/**
	 * Remove the tokens of the user who has been without a session the longest, provided
	 * that this began no later than the given time.
	 * @param except the user who needs the space
	 * @return about how many bytes that frees, or 0 if there is no such orphan
	 */
	long evictOldest(Instant since, String except) {
		Orphan oldest = this.orphans.entries()
			.map(Map.Entry::getKey)
			.filter((orphan) -> !orphan.user().equals(except))
			.findFirst()
			.orElse(null);
		if (oldest == null || oldest.sinceMillis() > since.toEpochMilli()) {
			return 0;
		}
		int bytes = Objects.requireNonNull(this.tokens.get(oldest.user())).byClient().storedBytes();
		replace(oldest.user(), new Tokens(0, StoredAttributes.NONE));
		return bytes + 2L * (InternalCommandContext.ENTRY_OVERHEAD_BYTES + Long.BYTES + oldest.user().length());
	}

	private void replace(String user, Tokens after) {
		Tokens before = this.tokens.get(user);
		if (before != null) {
			this.orphans.remove(new Orphan(before.orphanSinceMillis(), user));
		}
		if (after.byClient().packed().isEmpty()) {
			this.tokens.remove(user);
			return;
		}
		this.tokens.put(user, after);
		if (after.orphanSinceMillis() != 0) {
			this.orphans.put(new Orphan(after.orphanSinceMillis(), user), true);
		}
	}

	record Orphan(long sinceMillis, String user) {
	}

	/**
	 * All OAuth2 tokens of a user.
	 *
	 * @param orphanSinceMillis the time from which the tokens may be evicted, or 0 while
	 * the user has an HTTP session
	 */
	record Tokens(long orphanSinceMillis, StoredAttributes byClient) implements BinaryValue {

		Tokens(ByteReader in) throws MalformedDataException {
			this(in.readLong(), new StoredAttributes(in));
		}

		@Override
		public void writeTo(ByteWriter out) {
			out.writeLong(this.orphanSinceMillis);
			this.byClient.writeTo(out);
		}

	}

}
