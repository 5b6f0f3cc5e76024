package dev.viewstamped.docs;

import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Verifies that the user documentation has a place for every part of the public API. A
 * member counts as documented if a page mentions both it and its type in code.
 */
class ApiCoverageTests {

	private static final Pattern NOT_FOR_USERS = Pattern
		.compile("(CHANGELOG|CONTRIBUTING|verification/README|docs/internals/.*)\\.md");

	/**
	 * Types whose members only Spring Boot uses: bean methods, and the accessors and
	 * values of properties, which the property reference lists under their own names.
	 */
	private static final Pattern CONFIGURATION = Pattern
		.compile("dev\\.viewstamped(\\.\\w+)?\\.autoconfigure\\.\\w+(AutoConfiguration|Properties)(\\$.*)?");

	/**
	 * It has no members of its own, and cannot be loaded without Spring Cloud Gateway.
	 */
	private static final String RATE_LIMITER = "dev.viewstamped.gateway.VrRateLimiter";

	private final List<Set<String>> pages = Page.all()
		.stream()
		.filter((page) -> !NOT_FOR_USERS.matcher(page.name()).matches())
		.map(Page::identifiers)
		.toList();

	@Test
	void everyTypeIsMentioned() {
		assertThat(api().filter((name) -> !isMentioned(simpleName(name)))).isEmpty();
	}

	@Test
	void everyMemberIsMentionedWithItsType() {
		assertThat(api().filter((name) -> !CONFIGURATION.matcher(name).matches() && !name.equals(RATE_LIMITER))
			.map((name) -> ClassUtils.resolveClassName(name, null))
			.flatMap(ApiCoverageTests::ownMembers)
			.filter((member) -> !isMentioned(simpleName(member.getDeclaringClass().getName()), member.getName()))
			.map((member) -> member.getDeclaringClass().getName() + "." + member.getName())
			.distinct()).isEmpty();
	}

	private static String simpleName(String className) {
		return className.replaceAll(".*[.$]", "");
	}

	private boolean isMentioned(String... identifiers) {
		return this.pages.stream().anyMatch((page) -> page.containsAll(List.of(identifiers)));
	}

	private static Stream<String> api() {
		return Page.read(Path.of("src/test/resources/dev/viewstamped/public-api.txt")).lines();
	}

	/**
	 * Return the public methods, annotation attributes and constants that a type
	 * introduces. A method that implements another is documented with that one.
	 */
	private static Stream<Member> ownMembers(Class<?> type) {
		Stream<Method> methods = Stream.of(type.getDeclaredMethods())
			.filter((method) -> !isInherited(method))
			.filter((method) -> !(type.isEnum() && Set.of("values", "valueOf").contains(method.getName())));
		Stream<Field> fields = Stream.of(type.getDeclaredFields());
		return Stream.<Member>concat(methods, fields)
			.filter((member) -> Modifier.isPublic(member.getModifiers()) && !member.isSynthetic());
	}

	private static boolean isInherited(Method method) {
		Class<?> type = method.getDeclaringClass();
		return Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
			.flatMap((supertype) -> Stream.of(supertype.getMethods()))
			.anyMatch((other) -> other.getName().equals(method.getName())
					&& other.getParameterCount() == method.getParameterCount());
	}

}
