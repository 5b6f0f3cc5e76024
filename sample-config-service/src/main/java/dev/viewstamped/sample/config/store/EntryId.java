package dev.viewstamped.sample.config.store;

/**
 * Identifies an entry. The service accepts every name that Spring Boot accepts in
 * {@code spring.application.name}, in {@code spring.profiles.active} and as a property
 * key.
 *
 * @param application the name of the application
 * @param profile the profile
 * @param key the key
 */
public record EntryId(String application, String profile, String key) {

	/**
	 * Terminates the application and profile names, which cannot contain it.
	 */
	private static final String SEPARATOR = "/";

	/**
	 * Create an ID from the names in a request.
	 * @throws InvalidNameException if a name is not valid
	 */
	public static EntryId of(String application, String profile, String key) {
		Names.require("application", application);
		Names.require("profile", profile);
		Names.requireKey(key);
		return new EntryId(application, profile, key);
	}

	static EntryId ofPath(String path) {
		String[] names = path.split(SEPARATOR, 3);
		return new EntryId(names[0], names[1], names[2]);
	}

	/**
	 * Return the prefix of the paths of an application, or of one of its profiles.
	 */
	static String prefix(String... names) {
		return String.join(SEPARATOR, names) + SEPARATOR;
	}

	/**
	 * Return the key under which the entry is stored.
	 */
	public String path() {
		return prefix(this.application, this.profile) + this.key;
	}

}
