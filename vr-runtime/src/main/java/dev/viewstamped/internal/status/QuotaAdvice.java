package dev.viewstamped.internal.status;

import dev.viewstamped.internal.protocol.model.QuotaSource;
import org.jspecify.annotations.Nullable;

/**
 * What an operator can do about a full quota.
 */
public final class QuotaAdvice {

	private static final String REMEDY = "Remove entries, or increase the heap or vr.limits.state-size on all replicas";

	/** The advice for this JVM, without a full stop. */
	public static final String TEXT = text(JvmMemory.CURRENT);

	private QuotaAdvice() {
	}

	/**
	 * Return who sets the quota and why, if that is known, and the advice that follows.
	 */
	public static String of(@Nullable QuotaSource source) {
		if (source == null) {
			return TEXT;
		}
		return "Member " + source.memberId() + " sets the quota, by " + switch (source.reason()) {
			case HEAP -> "the size of its heap. " + TEXT;
			case SETTING -> "vr.limits.state-size. Remove entries, or increase that property on all replicas";
			case VOLUME -> "the size of its volume. Remove entries, or enlarge the volume and restart that member";
			case TEMPORARY_DIRECTORY ->
				"its temporary directory, which is unsuitable for old pages and so halves the quota. "
						+ "Remove entries, or set java.io.tmpdir to a writable disk of eight times the present quota";
		};
	}

	static String text(JvmMemory memory) {
		return (memory.heapBytes() > memory.containerBytes() / 3 || memory.exceedsContainer()) ? REMEDY : REMEDY
				+ ". The heap has only %s of the %s MB of this container or machine. The JVM takes a quarter by default, and -Xmx can give it up to %s MB"
					.formatted(memory.heapBytes() >> 20, memory.containerBytes() >> 20, memory.maxHeapBytes() >> 20);
	}

}
