package dev.viewstamped;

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

}
