package dev.viewstamped.internal.handler;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells the classes of the JDK, Jakarta EE and Spring from those of an application, whose
 * packages may be below theirs, as {@code org.springframework.samples} is.
 *
 * @param applicationPackages the packages that, with their subpackages, belong to the
 * application
 */
public record FrameworkClasses(List<String> applicationPackages) {

	private static final List<String> PREFIXES = List.of("java.", "javax.", "jakarta.", "org.springframework.");

	/**
	 * The length of a project's root package, such as {@code org.springframework.aop}.
	 */
	private static final int PROJECT_SEGMENTS = 3;

	/**
	 * Take the application to be the project to which one of its classes belongs.
	 */
	static FrameworkClasses seenFrom(Class<?> applicationClass) {
		return new FrameworkClasses(List.of(Stream.of(applicationClass.getPackageName().split("\\."))
			.limit(PROJECT_SEGMENTS)
			.collect(Collectors.joining("."))));
	}

	public boolean contains(Class<?> type) {
		String name = type.getName();
		return PREFIXES.stream().anyMatch(name::startsWith)
				&& this.applicationPackages.stream().noneMatch((own) -> name.startsWith(own + "."));
	}

}
