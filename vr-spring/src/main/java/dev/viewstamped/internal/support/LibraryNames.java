package dev.viewstamped.internal.support;

import java.lang.reflect.Type;

/**
 * Tells this library's own commands, queries and maps from the application's.
 */
public final class LibraryNames {

	/** The name prefix of the library's own commands, queries and maps. */
	public static final String PREFIX = "vr.";

	private LibraryNames() {
	}

	/**
	 * Return whether a type belongs to a map or handler of this library. The name alone
	 * does not show that, because an application may misuse the prefix.
	 */
	public static boolean isOwn(String name, Type type) {
		return name.startsWith(PREFIX) && type.getTypeName().startsWith("dev.viewstamped.internal.");
	}

}
