package dev.viewstamped;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the parameter of a {@link ReplicatedCommand} method, or the component of a
 * {@link Command}, that identifies a request across retries. A call with a key that has
 * already succeeded returns the first result and changes nothing. Neither the handler nor
 * its advice runs, so <strong>a replay is not authorized again</strong>. A call that
 * failed is not remembered. The key is committed together with the command's changes, and
 * is kept for its {@linkplain #retention() retention}.
 * <p>
 * A key is valid for one command name, one user and one value of each
 * {@linkplain #scopeHeaders() scope header}. Callers without a user share their keys, and
 * must therefore use keys that nobody can guess.
 * <p>
 * The key must be a {@code String} or a {@code UUID}. If it is declared as
 * {@code @Nullable}, {@code null} means that the call has no key. It also applies when
 * another handler calls the method through its proxy. A command may pass its own key to
 * the same method several times, as a batch does for its items. All of these calls then
 * run, and the first is remembered. The key is an ordinary argument when the command runs
 * as a timer.
 * <p>
 * In each of the following cases, the handler has not run:
 * <ul>
 * <li>{@link InvalidIdempotencyKeyException}: the key is missing, blank or too long.</li>
 * <li>{@link IdempotencyKeyReusedException}: the key has succeeded with other
 * arguments.</li>
 * <li>{@link CommandRejectedException}: the key is new and the remembered calls have
 * reached {@code vr.idempotency.max-size}, or a rolling upgrade is not complete.</li>
 * </ul>
 *
 * @see CommandContext#id()
 */
@Target({ ElementType.PARAMETER, ElementType.FIELD })
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface IdempotencyKey {

	/**
	 * The maximum number of characters in a key.
	 */
	int MAX_LENGTH = 255;

	/**
	 * The names of the {@linkplain CallerContext#headers() headers} whose values separate
	 * the keys of different callers, such as a tenant. They apply in addition to
	 * {@code vr.idempotency.scope-headers}.
	 * @return the names, which are case-sensitive
	 */
	String[] scopeHeaders() default {};

	/**
	 * How long a successful call is remembered. If the releases of the caller and of the
	 * primary differ in this, the longer time applies, unless another handler passes the
	 * key.
	 * @return a duration with a unit, such as {@code 10m} or {@code 7d}, from one second
	 * to ten years; defaults to {@code vr.idempotency.retention}
	 */
	String retention() default "";

}
