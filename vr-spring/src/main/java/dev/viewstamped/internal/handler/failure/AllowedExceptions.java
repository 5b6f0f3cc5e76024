package dev.viewstamped.internal.handler.failure;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ExceptionTypes;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.support.FrameworkClasses;
import org.jspecify.annotations.Nullable;

import org.springframework.core.NestedRuntimeException;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/**
 * The allowlist of exception types that this process may rebuild from a failure. It is
 * built locally, and classes outside the listed packages are never even loaded.
 */
public final class AllowedExceptions implements ExceptionTypes {

	private static final Pattern PACKAGE_NAME = Pattern
		.compile("\\p{javaJavaIdentifierPart}+(\\.\\p{javaJavaIdentifierPart}+)*");

	private static final Set<String> WEB_ERRORS = Set.of("org.springframework.web.ErrorResponseException",
			"org.springframework.web.server.ResponseStatusException");

	private static final String SECURITY_PACKAGE = "org.springframework.security";

	private static final String LIBRARY_PACKAGE = VrException.class.getPackageName();

	/** Never rebuilt, as callers would mistake them for the outcome of their call. */
	private static final List<Class<?>> OUTCOMES = List.of(CommandFailedException.class, CommandRejectedException.class,
			CommandOutcomeUnknownException.class, ReplicaUnavailableException.class);

	private static final FrameworkClasses FRAMEWORKS = new FrameworkClasses(List.of());

	private final Set<String> packages = ConcurrentHashMap.newKeySet();

	private final Set<Class<?>> added = ConcurrentHashMap.newKeySet();

	private final Set<Class<?>> declared = ConcurrentHashMap.newKeySet();

	private volatile @Nullable ClassLoader classLoader = ClassUtils.getDefaultClassLoader();

	/**
	 * Set where the application's exceptions are.
	 * @param classLoader the class loader of the application
	 * @param packages its packages, which may include the default package
	 */
	public void setApplication(@Nullable ClassLoader classLoader, List<String> packages) {
		this.classLoader = classLoader;
		this.packages.addAll(packages);
	}

	@Override
	public ExceptionTypes add(Class<? extends Exception> type) {
		Assert.isTrue(isSpecific(type),
				() -> "%s is too general to be rebuilt. Add its subclasses or their package".formatted(type.getName()));
		this.added.add(type);
		return this;
	}

	@Override
	public ExceptionTypes addPackage(String name) {
		Assert.isTrue(PACKAGE_NAME.matcher(name).matches(),
				() -> "'%s' is not a package name. Use a name such as 'com.example.shared', without wildcards"
					.formatted(name));
		this.packages.add(name);
		return this;
	}

	/**
	 * Add the exceptions that a handler method, or the interface method that it
	 * implements, declares.
	 */
	public void addDeclaredBy(Method handler) {
		declaredBy(handler).forEach(this.declared::add);
	}

	private static Stream<Class<?>> declaredBy(Method handler) {
		return Stream.of(handler, ClassUtils.getInterfaceMethodIfPossible(handler, null))
			.flatMap((method) -> Stream.of(method.getExceptionTypes()))
			.filter(AllowedExceptions::isSpecific);
	}

	/**
	 * Return whether a type is an exception class other than {@code Exception} and
	 * {@code RuntimeException}.
	 */
	static boolean isSpecific(Class<?> type) {
		return Exception.class.isAssignableFrom(type) && type != Exception.class && type != RuntimeException.class;
	}

	/**
	 * Return whether the application has made an exception part of a handler's contract,
	 * and it reports no fault. Its cause is not considered.
	 */
	boolean isExpected(Throwable failure, Method handler) {
		boolean listed = declaredBy(handler).anyMatch((type) -> type.isInstance(failure));
		for (Class<?> type = failure.getClass(); isSpecific(type); type = type.getSuperclass()) {
			if (isInApplication(type.getPackageName()) || isLibraryRefusal(type)) {
				return true;
			}
			listed |= this.added.contains(type);
		}
		return listed && !isFault(failure.getClass());
	}

	/**
	 * Return whether a type is or extends an exception with which the JDK or Spring
	 * reports a fault: a checked one such as {@code IOException}, or one such as
	 * {@code DataAccessException} that stands in for those.
	 */
	static boolean isFault(Class<?> type) {
		if (RuntimeException.class.isAssignableFrom(type)) {
			return NestedRuntimeException.class.isAssignableFrom(type);
		}
		return isSpecific(type) && (FRAMEWORKS.contains(type) || isFault(type.getSuperclass()));
	}

	/**
	 * Load an exception type if it is on the allowlist.
	 * @param name the class name that another process sent
	 * @return the type, or {@code null} if it is not on the list or does not exist here
	 */
	@Nullable Class<?> find(String name) {
		String packageName = ClassUtils.getPackageName(name);
		if (WEB_ERRORS.contains(name) || isInApplication(packageName)) {
			return load(name, this.classLoader);
		}
		if (Denial.SECURITY_PRESENT && isWithin(packageName, SECURITY_PACKAGE)) {
			Class<?> type = load(name, this.classLoader);
			if (type != null && SecurityErrors.isDenial(type)) {
				return type;
			}
		}
		if (packageName.equals(LIBRARY_PACKAGE)) {
			Class<?> type = load(name, VrException.class.getClassLoader());
			return (type != null && isLibraryRefusal(type)) ? type : null;
		}
		for (Set<Class<?>> types : List.of(this.added, this.declared)) {
			for (Class<?> listed : types) {
				Class<?> type = listed.getPackageName().equals(packageName) ? load(name, listed.getClassLoader())
						: null;
				if (type != null && listed.isAssignableFrom(type)) {
					return type;
				}
			}
		}
		return null;
	}

	/**
	 * Find an enum in one of the packages from which exceptions may be loaded.
	 * @return the type, or {@code null} if it is elsewhere, or is no enum
	 */
	@Nullable Class<?> findEnum(String name) {
		String packageName = ClassUtils.getPackageName(name);
		boolean listed = isInApplication(packageName) || Stream.concat(this.added.stream(), this.declared.stream())
			.anyMatch((type) -> type.getPackageName().equals(packageName));
		return listed ? load(name, this.classLoader, Class::isEnum) : null;
	}

	private boolean isInApplication(String packageName) {
		return this.packages.stream().anyMatch((listed) -> isWithin(packageName, listed));
	}

	private static boolean isWithin(String packageName, String parent) {
		return packageName.equals(parent) || packageName.startsWith(parent + ".");
	}

	static boolean isLibraryRefusal(Class<?> type) {
		return type.getPackageName().equals(LIBRARY_PACKAGE) && type != VrException.class
				&& OUTCOMES.stream().noneMatch((outcome) -> outcome.isAssignableFrom(type));
	}

	private static @Nullable Class<?> load(String name, @Nullable ClassLoader classLoader) {
		return load(name, classLoader, AllowedExceptions::isSpecific);
	}

	private static @Nullable Class<?> load(String name, @Nullable ClassLoader classLoader, Predicate<Class<?>> wanted) {
		try {
			Class<?> type = Class.forName(name, false, classLoader);
			return wanted.test(type) ? type : null;
		}
		catch (ClassNotFoundException | LinkageError _) {
			// The type belongs to another release, or to a library that is absent here
			return null;
		}
	}

}
