import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Fails if a part of {@code -Dtest} selects nothing in the modules of a build. Surefire can
 * check that only for each module alone, so a renamed test would pass unnoticed.
 */
class SelectedTests {

	private static final Pattern MODULE = Pattern.compile("@ (.+?)[/\\\\]pom\\.xml");

	private static final Pattern SUPERTYPE = Pattern.compile("(?:\\bextends|\\bimplements| :) (\\w+)");

	private final List<Path> sources = new ArrayList<>();

	/**
	 * @param args the value of {@code -Dtest}, and Maven's description of the modules
	 */
	public static void main(String[] args) throws IOException {
		SelectedTests tests = new SelectedTests();
		for (String module : MODULE.matcher(args[1]).results().map((match) -> match.group(1)).toList()) {
			tests.add(Path.of(module, "src"));
		}
		for (String selector : args[0].split(",")) {
			if (!tests.exist(selector.strip())) {
				System.err.printf("[ERROR] -Dtest: '%s' selects no test in the modules of this build. Check the name, -pl and -P.%n",
						selector);
				System.exit(1);
			}
		}
	}

	private void add(Path directory) throws IOException {
		if (Files.isDirectory(directory)) {
			try (Stream<Path> files = Files.walk(directory)) {
				files.filter((file) -> file.toString().matches(".*\\.(java|kt)") && !file.startsWith(directory.resolve("main")))
					.forEach(this.sources::add);
			}
		}
	}

	private boolean exist(String selector) throws IOException {
		if (selector.isEmpty() || selector.startsWith("!") || selector.startsWith("%regex")) {
			return true;
		}
		String[] parts = selector.split("#", 2);
		String type = parts[0].replaceFirst("\\.(java|class)$", "").replaceFirst("\\$.*", "").replace('.', '/');
		List<Path> classes = find(type.isEmpty() ? "*" : type);
		if (parts.length == 1) {
			return !classes.isEmpty();
		}
		String code = read(classes, new ArrayList<>());
		return Stream.of(parts[1].split("\\+"))
			.map((method) -> Pattern.compile(" " + toRegex(method.replaceFirst("[(\\[].*", "")) + "\\("))
			.allMatch((method) -> method.matcher(code).find());
	}

	private List<Path> find(String glob) {
		Pattern pattern = Pattern.compile(".*/" + toRegex(glob) + "\\.(java|kt)");
		return this.sources.stream().filter((file) -> pattern.matcher(file.toString().replace('\\', '/')).matches()).toList();
	}

	/**
	 * Return the text of classes and of their supertypes.
	 */
	private String read(List<Path> classes, List<Path> seen) throws IOException {
		StringBuilder code = new StringBuilder();
		for (Path file : classes) {
			if (!seen.contains(file)) {
				seen.add(file);
				String text = Files.readString(file);
				code.append(text).append(read(SUPERTYPE.matcher(text).results().flatMap((match) -> find(match.group(1)).stream()).toList(), seen));
			}
		}
		return code.toString();
	}

	private static String toRegex(String glob) {
		return Pattern.compile("\\*\\*/|.").matcher(glob).results().map((token) -> switch (token.group()) {
			case "**/" -> "(.*/)?";
			case "*" -> "\\w*";
			case "?" -> "\\w";
			default -> Pattern.quote(token.group());
		}).collect(Collectors.joining());
	}

}
