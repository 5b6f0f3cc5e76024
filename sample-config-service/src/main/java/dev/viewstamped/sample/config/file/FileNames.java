package dev.viewstamped.sample.config.file;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import dev.viewstamped.sample.config.store.FindSources;

/**
 * Decides which source a file of a Config Server directory belongs to. The Config Server
 * never has to decide: it serves {@code shop-eu.yml} both to the application
 * {@code shop-eu} and to {@code shop} with the profile {@code eu}. The decision depends
 * only on the request, so that a retry makes the same one.
 */
final class FileNames {

	private static final Set<String> USUAL_PROFILES = Set.of("default", "local", "dev", "development", "test", "qa",
			"uat", "stage", "staging", "preprod", "prod", "production", "docker", "kubernetes", "k8s");

	private final Set<String> declared;

	private final Set<String> profiles = new HashSet<>(USUAL_PROFILES);

	/** The applications that have a file for a known profile. */
	private final Set<String> applications = new HashSet<>();

	private final Set<String> stems;

	/**
	 * Create an instance.
	 * @param stems the names of all files, without their extensions
	 * @param declared the names that the user has declared to be applications
	 */
	FileNames(Set<String> stems, Collection<String> declared) {
		this.stems = stems;
		this.declared = new HashSet<>(declared);
		this.declared.add(FindSources.ALL_APPLICATIONS);
		stems.forEach((stem) -> ofDeclared(stem).ifPresent((source) -> this.profiles.add(source.profile())));
		stems
			.forEach((stem) -> ofKnownProfile(stem).ifPresent((source) -> this.applications.add(source.application())));
	}

	/**
	 * Return whether {@link #sourceOf} has to guess.
	 */
	boolean isAmbiguous(String stem) {
		return readings(stem).size() > 1 && ofDeclared(stem).isEmpty();
	}

	SourceName sourceOf(String stem) {
		return ofDeclared(stem).or(() -> ofKnownProfile(stem))
			.or(() -> longestApplication(stem, this.applications))
			.or(() -> readings(stem).stream().filter((source) -> this.stems.contains(source.application())).findFirst())
			.orElse(SourceName.defaultsOf(stem));
	}

	private Optional<SourceName> ofDeclared(String stem) {
		return longestApplication(stem, this.declared);
	}

	private Optional<SourceName> ofKnownProfile(String stem) {
		return readings(stem).stream()
			.filter((source) -> !source.application().equals(stem) && this.profiles.contains(source.profile()))
			.findFirst();
	}

	private static Optional<SourceName> longestApplication(String stem, Set<String> applications) {
		return readings(stem).stream()
			.filter((source) -> applications.contains(source.application()))
			.reduce((shorter, longer) -> longer);
	}

	/**
	 * Return the sources that a name can stand for, shortest application first.
	 */
	private static List<SourceName> readings(String stem) {
		List<SourceName> readings = new ArrayList<>();
		for (int hyphen = stem.indexOf('-', 1); hyphen != -1
				&& hyphen < stem.length() - 1; hyphen = stem.indexOf('-', hyphen + 1)) {
			readings.add(new SourceName(stem.substring(0, hyphen), stem.substring(hyphen + 1)));
		}
		readings.add(SourceName.defaultsOf(stem));
		return readings;
	}

}
