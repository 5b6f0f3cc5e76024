package dev.viewstamped.benchmark.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Measures two builds of this library in alternation and prints the results side by side.
 */
public final class Comparison {

	private final Options options;

	private final Trials trials = new Trials();

	private final Map<String, ComparedFigure> figures = new LinkedHashMap<>();

	private final List<String> failures = new ArrayList<>();

	private Comparison(Options options) {
		this.options = options;
	}

	/**
	 * Run the comparison.
	 * @param args ignored; see {@link Options}
	 * @throws Exception if the comparison cannot run
	 */
	public static void main(String[] args) throws Exception {
		// The caller deletes the child processes' data as soon as this process exits
		Runtime.getRuntime().addShutdownHook(new Thread(() -> ProcessHandle.current().children().forEach((child) -> {
			child.destroyForcibly();
			child.onExit().join();
		})));
		new Comparison(Options.fromSystemProperties()).run();
	}

	private void run() throws IOException {
		String machine = Machine.describe();
		Map<String, Trial> found = this.trials.find(this.options.rows());
		long seconds = found.keySet()
			.stream()
			.mapToLong((name) -> this.trials.seconds(name, this.options) * this.options.rounds() * builds().size())
			.sum();
		System.out.printf("This takes about %d minutes, or longer on a busy machine%n",
				1 + TimeUnit.SECONDS.toMinutes(seconds));
		found.forEach(this::run);
		report(machine);
		if (!this.failures.isEmpty()) {
			System.exit(1);
		}
	}

	private List<Build> builds() {
		return Arrays.stream(Build.values())
			.filter((build) -> System.getProperty("bench.builds").contains(build.label()))
			.toList();
	}

	private void run(String name, Trial trial) {
		try {
			for (int round = 1; round <= this.options.rounds(); round++) {
				measure(name, trial, round);
			}
		}
		catch (Exception ex) {
			// Values from the other rounds would look like a valid result
			this.figures.values().removeIf((figure) -> figure.row().equals(name));
			this.failures.add("**`%s` failed**: %s. The logs are in %s".formatted(name, ex, this.options.output()));
			ex.printStackTrace(System.out);
		}
	}

	private void measure(String name, Trial trial, int round) throws Exception {
		System.out.printf("%s, round %d%n", name, round);
		Map<Build, Options> builds = new EnumMap<>(Build.class);
		for (Build build : builds()) {
			builds.put(build, this.options.at(Path.of(System.getProperty("bench." + build.label())),
					this.options.output().resolve(build.label() + "-" + round)));
		}
		trial.measure(builds, (build) -> (figure, value, limit) -> add(name, build, figure, value, limit));
	}

	private synchronized void add(String name, Build build, String figure, double value, Limit limit) {
		System.out.printf(Locale.ROOT, "  %s, %s: %.2f%n", build.label(), figure, value);
		this.figures.computeIfAbsent(name + figure, (key) -> new ComparedFigure(name, figure, limit)).add(build, value);
	}

	private void report(String machine) throws IOException {
		StringBuilder page = new StringBuilder("Machine: %s.%n%n".formatted(machine));
		page.append(
				new Table(ComparedFigure.HEADINGS, this.figures.values().stream().map(ComparedFigure::texts).toList()));
		this.failures.forEach((failure) -> page.append("\n").append(failure).append("\n"));
		System.out.println();
		System.out.println(page);
		Files.writeString(this.options.output().resolve("comparison.md"), page);
	}

}
