package dev.viewstamped.internal.spi.platform;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * The name of a pod in a StatefulSet. Pods are ordered by ordinal rather than by name,
 * which would put {@code vr-10} before {@code vr-2}.
 *
 * @param set the name of the StatefulSet
 * @param ordinal the pod's ordinal, starting at 0
 */
public record PodName(String set, int ordinal) {

	/**
	 * Excludes five digits without 0, 1 and 3. Kubernetes uses those in the random suffix
	 * of a Deployment's pod.
	 */
	private static final Pattern FORM = Pattern.compile("(.+)-(0|[1-9]\\d{0,8})(?<![24-9]{5})");

	/**
	 * Parse a pod name.
	 * @return the parsed name, or {@code null} if it does not end with a hyphen and an
	 * ordinal
	 */
	public static @Nullable PodName parse(String name) {
		Matcher matcher = FORM.matcher(name);
		return matcher.matches() ? new PodName(matcher.group(1), Integer.parseInt(matcher.group(2))) : null;
	}

	@Override
	public String toString() {
		return this.set + "-" + this.ordinal;
	}

}
