package dev.viewstamped.internal.protocol.model;

import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The order of the names of application releases. It is total among versions, and
 * compares their parts from left to right. Other names, such as commit hashes, have no
 * order.
 */
public final class ReleaseOrder {

	private static final Pattern VERSION = Pattern.compile("""
			v?(?<number>\\d+(\\.[^-+]+)?)
			(-(?<preRelease>[^+]*?[^-+]))??
			(-(?<commits>\\d+)-g\\p{XDigit}{4,}([-._][^+]+)?)?(-dirty)?   # from git describe
			(\\+(?<build>.*?))??
			(\\+(?<time>\\d{4}-\\d\\d-\\d\\dT[\\d:.]+)Z)?
			""", Pattern.COMMENTS);

	private static final Pattern COMMIT_HASH = Pattern.compile("\\b(?!\\d+\\b)g?\\p{XDigit}{7,}\\b");

	private static final Pattern NUMBER_OR_WORD = Pattern.compile("\\d+|\\p{Alpha}+");

	private static final Comparator<Matcher> ORDER = by("number")
		.thenComparing((version) -> part(version, "preRelease").isEmpty())
		.thenComparing(by("preRelease"))
		.thenComparing(by("commits"))
		.thenComparing((version) -> COMMIT_HASH.matcher(part(version, "build")).replaceAll(""),
				ReleaseOrder::compareParts)
		.thenComparing((version) -> part(version, "time"));

	private ReleaseOrder() {
	}

	/**
	 * Compare two names.
	 * @return a positive value if the first is newer, a negative value if it is older,
	 * and 0 if they rank equally or one of them is no version
	 */
	public static int compare(String release, String other) {
		if (release.equals(other)) {
			return 0;
		}
		Matcher first = VERSION.matcher(release);
		Matcher second = VERSION.matcher(other);
		return (first.matches() && second.matches()) ? ORDER.compare(first, second) : 0;
	}

	private static Comparator<Matcher> by(String name) {
		return Comparator.comparing((version) -> part(version, name), ReleaseOrder::compareParts);
	}

	private static String part(Matcher version, String name) {
		return Objects.requireNonNullElse(version.group(name), "");
	}

	/** Compare numbers by value and words by the alphabet. A missing one counts as 0. */
	private static int compareParts(String part, String other) {
		List<String> first = NUMBER_OR_WORD.matcher(part).results().map(MatchResult::group).toList();
		List<String> second = NUMBER_OR_WORD.matcher(other).results().map(MatchResult::group).toList();
		int order = 0;
		for (int i = 0; order == 0 && i < Math.max(first.size(), second.size()); i++) {
			String left = (i < first.size()) ? first.get(i) : "0";
			String right = (i < second.size()) ? second.get(i) : "0";
			boolean numbers = Character.isDigit(left.charAt(0)) && Character.isDigit(right.charAt(0));
			order = numbers ? new BigInteger(left).compareTo(new BigInteger(right)) : left.compareToIgnoreCase(right);
		}
		return order;
	}

}
