package dev.viewstamped;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;

/**
 * The compiled production classes of the library's modules.
 */
public final class LibraryClasses {

	public static final JavaClasses ALL = new ClassFileImporter().importPaths(SourceTree.LIBRARY.stream()
		.map((module) -> SourceTree.ROOT.resolve(module).resolve("target/classes"))
		.toList());

	private LibraryClasses() {
	}

	/**
	 * Return the module that contains a class, as a path below the root of the
	 * repository.
	 * @return the module, or an empty string for a class of another project
	 */
	public static String moduleOf(JavaClass type) {
		String location = type.getSource().map((source) -> source.getUri().getPath()).orElse("");
		return SourceTree.LIBRARY.stream()
			.filter((module) -> location.contains("/" + module + "/target/"))
			.findFirst()
			.orElse("");
	}

	public static boolean isInIntegration(JavaClass type) {
		return SourceTree.INTEGRATIONS.contains(moduleOf(type));
	}

}
