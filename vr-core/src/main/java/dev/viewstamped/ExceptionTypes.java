package dev.viewstamped;

/**
 * The allow list of exception types that are recreated in the caller's process when a
 * handler throws them. The list initially has the application's packages and the types
 * that handlers declare. A class that is not on the list is never instantiated.
 *
 * @see ExceptionTypesCustomizer
 */
public interface ExceptionTypes {

	/**
	 * Add an exception type, and its subclasses in the same package. Other subclasses
	 * reach the caller as the given type, unless that is abstract.
	 * @param type the type to add
	 * @return this list
	 * @throws IllegalArgumentException if the type is {@link Exception} or
	 * {@link RuntimeException}
	 */
	ExceptionTypes add(Class<? extends Exception> type);

	/**
	 * Add all exception types of a package and its subpackages.
	 * @param name the name of the package, such as {@code com.example.shared}
	 * @return this list
	 * @throws IllegalArgumentException if the name is not that of a package
	 */
	ExceptionTypes addPackage(String name);

}
