package dev.viewstamped.internal.support;

import java.security.CodeSource;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Distinguishes JDK, Jakarta EE and Spring classes from application classes, even if the
 * latter are in a package such as {@code org.springframework.samples}.
 *
 * @param applicationPackages the packages that, with their subpackages, belong to the
 * application
 */
public record FrameworkClasses(List<String> applicationPackages) {

	private static final List<String> PREFIXES = List.of("java.", "javax.", "jakarta.", "org.springframework.");

	/**
	 * The number of segments in a root package such as {@code org.springframework.aop}.
	 */
	private static final int PROJECT_SEGMENTS = 3;

	/**
	 * Create an instance that treats the given class's root package as the application.
	 */
	public static FrameworkClasses seenFrom(Class<?> applicationClass) {
		return new FrameworkClasses(List.of(Stream.of(applicationClass.getPackageName().split("\\."))
			.limit(PROJECT_SEGMENTS)
			.collect(Collectors.joining("."))));
	}

	public boolean contains(Class<?> type) {
		String name = type.getName();
		return PREFIXES.stream().anyMatch(name::startsWith) && !isInApplicationPackage(name);
	}

	/**
	 * Return whether a class belongs to the application, and not to any library. If no
	 * packages are known, that is each class that is loaded from a directory.
	 */
	public boolean isApplication(Class<?> type) {
		if (this.applicationPackages.isEmpty()) {
			CodeSource source = type.getProtectionDomain().getCodeSource();
			return source != null && String.valueOf(source.getLocation()).matches("file:.*/");
		}
		return isInApplicationPackage(type.getName());
	}

	private boolean isInApplicationPackage(String className) {
		return this.applicationPackages.stream()
			.anyMatch((own) -> own.isEmpty() ? !className.contains(".") : className.startsWith(own + "."));
	}

}
