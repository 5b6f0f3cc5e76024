package dev.viewstamped.internal.feature.session;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.viewstamped.Command;
import dev.viewstamped.UsesGlobalState;
import dev.viewstamped.internal.spi.BinaryValue;
import dev.viewstamped.internal.spi.Essential;
import dev.viewstamped.internal.spi.LocalQuery;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

/**
 * The commands and queries of the {@link SessionStore}.
 */
public final class SessionCommands {

	private SessionCommands() {
	}

	/**
	 * Command that creates an HTTP session, or applies one request's changes to it.
	 * Concurrent requests preserve each other's changes.
	 *
	 * @param session the session key, which stays the same when the ID changes
	 * @param createdAt the creation time of a new session, or {@code null} for a session
	 * that was saved before
	 * @param id the new session ID, or {@code null} if unchanged
	 * @param idleMillis how long before this command the session was last accessed
	 * @param timeoutMillis the maximum inactive interval, {@code null} if unchanged, or
	 * zero or a negative value if the session never expires
	 * @param user the name of the logged-in user, {@code null} if unchanged, or an empty
	 * string for an anonymous session
	 * @param attributes each changed {@link PackedAttribute}, with {@code null} values
	 * for removed ones
	 * @param loaded what the request knows of the stored session, or {@code null} for a
	 * new one
	 * @param provider the login at an identity provider, or {@code null} if unchanged
	 */
	@UsesGlobalState
	public record SaveSession(UUID session, @Nullable Instant createdAt, @Nullable String id, long idleMillis,
			@Nullable Long timeoutMillis, @Nullable String user, Map<String, byte @Nullable []> attributes,
			@Nullable Loaded loaded, @Nullable ProviderLogin provider) implements Command<SaveResult>, BinaryValue {

		SaveSession(ByteReader in) throws MalformedDataException {
			this(in.readUuid(), in.readOptional(SessionFields::readTime), in.readOptional(SessionFields::readText),
					in.readNumber(), in.readOptional(ByteReader::readSignedNumber),
					in.readOptional(SessionFields::readText), SessionFields.readAttributes(in),
					in.readOptional(Loaded::new), in.readOptional(ProviderLogin::new));
		}

		@Override
		public void writeTo(ByteWriter out) {
			out.writeUuid(this.session);
			out.writeOptional(this.createdAt, SessionFields::writeTime);
			out.writeOptional(this.id, SessionFields::writeText);
			out.writeNumber(this.idleMillis);
			out.writeOptional(this.timeoutMillis, ByteWriter::writeSignedNumber);
			out.writeOptional(this.user, SessionFields::writeText);
			SessionFields.writeAttributes(out, this.attributes);
			out.writeOptional(this.loaded, (same, loaded) -> loaded.writeTo(same));
			out.writeOptional(this.provider, (same, provider) -> provider.writeTo(same));
		}

		boolean setsLogin() {
			return this.provider != null || (this.user != null && !this.user.isEmpty())
					|| this.attributes.get(StoredSession.SECURITY_CONTEXT) != null;
		}

		SaveSession withoutId() {
			return new SaveSession(this.session, this.createdAt, null, this.idleMillis, this.timeoutMillis, this.user,
					this.attributes, this.loaded, this.provider);
		}

	}

	/**
	 * What a request knew of its HTTP session when it last loaded or saved it, used to
	 * detect concurrent changes.
	 *
	 * @param id the session ID at that time, or {@code null} unless the request changes
	 * it
	 * @param logouts the session's logout count at that time. If the count has changed
	 * since, the request's changes are ignored, because they could undo the logout
	 */
	public record Loaded(@Nullable String id, int logouts) {

		private Loaded(ByteReader in) throws MalformedDataException {
			this(in.readOptional(SessionFields::readText), in.readNumber(Integer.MAX_VALUE));
		}

		private void writeTo(ByteWriter out) {
			out.writeOptional(this.id, SessionFields::writeText);
			out.writeNumber(this.logouts);
		}

	}

	/**
	 * The result of a {@link SaveSession}.
	 *
	 * @param outcome what has become of the changes
	 * @param logouts the logout count that the sender passes with its next save
	 * @param provider with {@code NEEDS_NEW_SESSION}, the identity provider login to copy
	 * to the new session
	 */
	public record SaveResult(Outcome outcome, int logouts, @Nullable ProviderLogin provider) {

		SaveResult(Outcome outcome, int logouts) {
			this(outcome, logouts, null);
		}

		/**
		 * The outcome of a save. If concurrent requests change the ID of one HTTP
		 * session, only the first succeeds. Otherwise, a later request could obtain a
		 * valid ID for the session in which the first has just logged in.
		 */
		public enum Outcome {

			/** The changes are saved. */
			SAVED,

			/**
			 * Any new session ID was not saved. If the session has ended or was logged
			 * out, nothing was saved. If another request changed the ID first, the other
			 * changes were saved.
			 */
			ID_NOT_SAVED,

			/**
			 * The login must be saved in a new session, because another request has
			 * already changed this session's ID.
			 */
			NEEDS_NEW_SESSION

		}

	}

	/**
	 * Command that deletes an HTTP session, for example on logout.
	 *
	 * @param id the session ID
	 * @param session the session key, which identifies the session even if a concurrent
	 * request has changed its ID, or {@code null} if the sender knows only the ID
	 */
	@UsesGlobalState
	public record DeleteSession(String id, @Nullable UUID session) implements Command<Void>, Essential {
	}

	/**
	 * Command that expires an HTTP session if it has timed out.
	 *
	 * @param session the session key
	 */
	@UsesGlobalState
	public record ExpireSession(UUID session) implements Command<Void> {
	}

	/** Command of the timer that ends the HTTP sessions which have timed out. */
	@UsesGlobalState
	record ExpireSessions() implements Command<Void> {
	}

	/**
	 * Query for an HTTP session. The result is {@code null} if there is no such session.
	 *
	 * @param id the session ID
	 */
	@UsesGlobalState
	public record FindSession(String id) implements LocalQuery<@Nullable FoundSession> {
	}

	/**
	 * Query for the IDs of a user's HTTP sessions.
	 *
	 * @param user the user name
	 */
	@UsesGlobalState
	public record FindSessionsOfUser(String user) implements LocalQuery<List<String>> {
	}

	/**
	 * Snapshot of an HTTP session with its serialized attributes, as returned by a query.
	 *
	 * @param session the session key, which stays the same when the ID changes
	 * @param createdAt the creation time
	 * @param usedAt the last access time that was reported to the group
	 * @param timeoutMillis the maximum inactive interval, which is zero or negative if
	 * the session never expires
	 * @param attributes each {@link PackedAttribute}
	 * @param superseded whether another session of the same user may have been used more
	 * recently, in which case the next access must be recorded
	 * @param logouts how many logins have ended in this session
	 */
	public record FoundSession(UUID session, Instant createdAt, Instant usedAt, long timeoutMillis,
			Map<String, byte[]> attributes, boolean superseded, int logouts) implements BinaryValue {

		FoundSession(ByteReader in) throws MalformedDataException {
			this(in.readUuid(), SessionFields.readTime(in), SessionFields.readTime(in), in.readSignedNumber(),
					SessionFields.readAttributes(in), in.readBoolean(), in.readNumber(Integer.MAX_VALUE));
		}

		@Override
		public void writeTo(ByteWriter out) {
			out.writeUuid(this.session);
			SessionFields.writeTime(out, this.createdAt);
			SessionFields.writeTime(out, this.usedAt);
			out.writeSignedNumber(this.timeoutMillis);
			SessionFields.writeAttributes(out, this.attributes);
			out.writeBoolean(this.superseded);
			out.writeNumber(this.logouts);
		}

	}

}
