package dev.viewstamped.internal.feature.session;

import java.util.List;
import java.util.UUID;

import dev.viewstamped.Command;
import dev.viewstamped.UsesGlobalState;
import dev.viewstamped.internal.spi.Essential;
import dev.viewstamped.internal.spi.LocalQuery;
import org.jspecify.annotations.Nullable;

/** The commands and queries for the parts of a login that are outside its session. */
public final class LoginCommands {

	private LoginCommands() {
	}

	/**
	 * Command that replaces a user's OAuth2 tokens for one client.
	 *
	 * @param client identifies the provider and the client
	 * @param packed the tokens as a {@link PackedAttribute}, or {@code null} to remove
	 * them
	 */
	@UsesGlobalState
	public record SaveTokens(String user, UUID client, byte @Nullable [] packed) implements Command<Void>, Essential {
	}

	/** Query for what {@link SaveTokens} has stored. */
	@UsesGlobalState
	public record FindTokens(String user, UUID client) implements LocalQuery<byte @Nullable []> {
	}

	/**
	 * Command that deletes sessions whose {@link ProviderLogin} has a tag. Returns
	 * whether it must be repeated for further sessions.
	 */
	@UsesGlobalState
	public record DeleteProviderSessions(List<UUID> tags) implements Command<Boolean>, Essential {
	}

	/** Command that stores the hash of a one-time token. */
	@UsesGlobalState
	public record IssueOneTimeToken(UUID hash, String user, long lifetimeMillis) implements Command<IssuedToken> {
	}

	/**
	 * Command that removes a one-time token. The result is {@code null} if it is not
	 * valid.
	 */
	@UsesGlobalState
	public record ConsumeOneTimeToken(UUID hash) implements Command<@Nullable IssuedToken> {
	}

	/** What the group knows of a one-time token. */
	public record IssuedToken(String user, long expiryMillis) {
	}

}
