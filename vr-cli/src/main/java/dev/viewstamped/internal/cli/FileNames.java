package dev.viewstamped.internal.cli;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

import dev.viewstamped.internal.spi.codec.Sha256;

/**
 * Gives each map a file name that is valid and distinct on any common file system.
 */
final class FileNames {

	private static final Pattern PORTABLE = Pattern.compile("\\w[\\w.-]{0,199}");

	private static final Pattern WINDOWS_DEVICE = Pattern.compile("(?i)(con|prn|aux|nul|com\\d|lpt\\d)(\\..*)?");

	private static final int HASH_BYTES = 8;

	private FileNames() {
	}

	/**
	 * Return the name of a map's file. If the map's own name will not do, it is reduced
	 * to safe characters, and a hash keeps it distinct.
	 * @param all the names of all maps in the backup
	 */
	static String of(String map, List<String> all) {
		if (PORTABLE.matcher(map).matches() && !WINDOWS_DEVICE.matcher(map).matches()
				&& all.stream().filter(map::equalsIgnoreCase).count() == 1) {
			return map + ".jsonl";
		}
		byte[] hash = Sha256.create().digest(map.getBytes(StandardCharsets.UTF_8));
		return "%.100s~%s.jsonl".formatted(map.replaceAll("\\W", "_"), HexFormat.of().formatHex(hash, 0, HASH_BYTES));
	}

}
