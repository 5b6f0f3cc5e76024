package dev.viewstamped.internal.feature.session;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

import dev.viewstamped.internal.feature.session.SessionCommands.SaveSession;
import dev.viewstamped.internal.spi.BinaryValue;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

/**
 * Metadata of an HTTP session in the replicated state, without its attributes.
 *
 * @param id the session ID that the browser holds
 * @param createdAt the creation time, by the clock of the instance that created the
 * session
 * @param usedAt the last access time that was reported to the group, in replicated time
 * @param timeoutMillis the maximum inactive interval, which is zero or negative if the
 * session never expires
 * @param user the name of the logged-in user, or an empty string for an anonymous session
 * @param logouts how many logins have ended in this session
 * @param attributeBytes the size of the attributes as they are stored
 * @param dueMillis when {@link SessionExpiry} next checks the session, or 0 for never
 * @param provider the identifiers by which an OIDC logout finds the session
 */
public record StoredSession(String id, Instant createdAt, Instant usedAt, long timeoutMillis, String user, int logouts,
		int attributeBytes, long dueMillis, ProviderLogin provider) implements BinaryValue {

	/**
	 * The most quota that an anonymous session uses, apart from its ID and attributes.
	 */
	private static final int FIXED_BYTES = 312;

	/**
	 * The timeout divided by this number gives the interval at which accesses are
	 * reported to the group.
	 */
	private static final int USE_INTERVALS = 10;

	/** The attribute in which Spring Security keeps a login. */
	public static final String SECURITY_CONTEXT = "SPRING_SECURITY_CONTEXT";

	StoredSession(ByteReader in) throws MalformedDataException {
		this(SessionFields.readText(in), SessionFields.readTime(in), SessionFields.readTime(in), in.readSignedNumber(),
				SessionFields.readText(in), in.readNumber(Integer.MAX_VALUE), in.readNumber(Integer.MAX_VALUE),
				in.readNumber(), new ProviderLogin(in));
	}

	@Override
	public void writeTo(ByteWriter out) {
		SessionFields.writeText(out, this.id);
		SessionFields.writeTime(out, this.createdAt);
		SessionFields.writeTime(out, this.usedAt);
		out.writeSignedNumber(this.timeoutMillis);
		SessionFields.writeText(out, this.user);
		out.writeNumber(this.logouts);
		out.writeNumber(this.attributeBytes);
		out.writeNumber(this.dueMillis);
		this.provider.writeTo(out);
	}

	static StoredSession createdBy(SaveSession command) {
		return new StoredSession(Objects.requireNonNull(command.id()), Objects.requireNonNull(command.createdAt()),
				Instant.EPOCH, 0, "", 0, 0, 0, ProviderLogin.NONE);
	}

	boolean isAnonymous() {
		return this.user.isEmpty();
	}

	/** Return how much of the quota this session takes if it is anonymous, and else 0. */
	long anonymousBytes() {
		return isAnonymous() ? FIXED_BYTES + 2L * this.id.length() + this.attributeBytes : 0;
	}

	/**
	 * Return how long a session may be accessed without reporting the access to the
	 * group.
	 */
	public static Duration useInterval(Duration timeout) {
		return timeout.dividedBy(USE_INTERVALS);
	}

	/**
	 * Return when a session expires if no further access is reported. The result allows
	 * for unreported accesses after the last reported one.
	 * @return the expiry time, or {@code null} if the session never expires
	 */
	public static @Nullable Instant expiry(Instant usedAt, Duration timeout) {
		return (timeout.isNegative() || timeout.isZero()) ? null : usedAt.plus(timeout).plus(useInterval(timeout));
	}

	@Nullable Instant expiry() {
		return expiry(this.usedAt, Duration.ofMillis(this.timeoutMillis));
	}

	boolean hasExpired(Instant now) {
		Instant expiry = expiry();
		return expiry != null && !expiry.isAfter(now);
	}

	/**
	 * Return this session with a request's changes applied.
	 * @param command the request's changes
	 * @param now the time of the command
	 * @param newAttributeBytes the stored size of the attributes after the changes
	 */
	StoredSession changedBy(SaveSession command, Instant now, int newAttributeBytes) {
		Instant used = now.minusMillis(command.idleMillis());
		return new StoredSession((command.id() != null) ? command.id() : this.id, this.createdAt,
				used.isAfter(this.usedAt) ? used : this.usedAt,
				(command.timeoutMillis() != null) ? command.timeoutMillis() : this.timeoutMillis,
				(command.user() != null) ? command.user() : this.user, this.logouts + (isLogout(command) ? 1 : 0),
				newAttributeBytes, this.dueMillis, (command.provider() != null) ? command.provider()
						: (isLogout(command) && "".equals(command.user())) ? ProviderLogin.NONE : this.provider);
	}

	private boolean isLogout(SaveSession command) {
		boolean contextRemoved = command.attributes().containsKey(SECURITY_CONTEXT)
				&& command.attributes().get(SECURITY_CONTEXT) == null;
		return !this.user.isEmpty()
				&& (contextRemoved || (command.user() != null && !command.user().equals(this.user)));
	}

	StoredSession dueAt(long newDueMillis) {
		return new StoredSession(this.id, this.createdAt, this.usedAt, this.timeoutMillis, this.user, this.logouts,
				this.attributeBytes, newDueMillis, this.provider);
	}

}
