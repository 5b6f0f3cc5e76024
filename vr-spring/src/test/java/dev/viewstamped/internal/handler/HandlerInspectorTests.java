package dev.viewstamped.internal.handler;

import java.security.Principal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.internal.json.check.JsonCheck;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.spi.StartupException;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.support.BeanDefinitionBuilder;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.http.ResponseEntity;
import org.springframework.scheduling.annotation.Async;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests for {@link HandlerInspector}.
 */
class HandlerInspectorTests {

	private static final String PACKAGE = "dev.viewstamped.internal.handler.HandlerInspectorTests$";

	@Test
	void methodThatDoesNotTakeACommandIsRefused() {
		String reason = "it is private or static, or its parameters are not a class that implements Command<R> and "
				+ "an optional CommandContext";
		String action = "Declare it like 'String handle(Message command)', where Message is a record that implements "
				+ "Command<String>";
		assertRefused(TakesInterface.class, "put(Command)", reason, action);
		assertRefused(TakesTwo.class, "put(Put, String)", reason, action);
		assertRefused(TakesRaw.class, "put(Raw)", reason, action);
		assertRefused(PrivateMethod.class, "put(Put)", reason, action);
		assertRefused(StaticMethod.class, "put(Put)", reason, action);
	}

	@Test
	void methodWithArgumentsNeedsAName() {
		String reason = "it has no name, and it takes no Command whose class would provide one";
		String action = "Give it a name that stays the same in all releases, such as @ReplicatedCommand(\"%s.put\")";
		assertRefused(NoParameters.class, "put()", reason, action.formatted("noParameters"));
		assertRefused(TakesString.class, "put(String)", reason, action.formatted("takesString"));
		assertRefused(TakesObject.class, "put(Object)", reason, action.formatted("takesObject"));
		assertRefused(TakesPrimitive.class, "put(int)", reason, action.formatted("takesPrimitive"));
	}

	@Test
	void queryMethodWithExtraParameterIsRejected() {
		assertRefused(QueryWithContext.class, "find(Find, CommandContext)",
				"it is private or static, or its parameters are not a class that implements Query<R>",
				"Declare it like 'String handle(Message query)', where Message is a record that implements "
						+ "Query<String>");
	}

	@Test
	void mismatchedReturnTypeIsRejected() {
		assertRefused(ReturnsInteger.class, "put(Put)",
				"it returns java.lang.Integer, but the result type of " + PACKAGE + "Put is java.lang.String",
				"Change its return type to java.lang.String");
		assertRefused(ReturnsNothing.class, "put(Put)",
				"it returns void, but the result type of " + PACKAGE + "Put is java.lang.String",
				"Change its return type to java.lang.String");
		assertRefused(ReturnsSomethingForVoid.class, "clear(Clear)",
				"it returns java.lang.String, but the result type of " + PACKAGE + "Clear is java.lang.Void",
				"Change its return type to void");
		assertRefused(ReturnsOtherList.class, "find(Find)",
				"it returns java.util.Optional<java.lang.Integer>, but the result type of " + PACKAGE
						+ "Find is java.util.Optional<java.lang.String>",
				"Change its return type to java.util.Optional<java.lang.String>");
	}

	@Test
	void asyncHandlerIsRefused() {
		String reason = "it is annotated with @Async, so the call would return before the work is done";
		assertRefused(AsyncMethod.class, "put(Put)", reason, "Remove @Async from the method and its class");
		assertRefused(AsyncClass.class, "put(Put)", reason, "Remove @Async from the method and its class");
	}

	@Test
	void badNamesAreRefused() {
		assertRefused(LongName.class, "put(Put)",
				"its name '" + LongName.NAME + "' has 201 characters, but at most 200 are allowed",
				"Give the command a shorter name");
		assertRefused(BlankName.class, "put(Put)", "its name ' ' is blank",
				"Give the command a name, or omit the name to use the simple name of its class");
	}

	@Test
	void typesThatJacksonCannotReadAreRefused() {
		String action = JsonCheck.REMEDY;
		assertRefused(TakesUnreadable.class, "put(Unreadable)",
				PACKAGE + "Unreadable cannot be read from JSON because it has no usable constructor", action);
		assertRefused(ReturnsAbstract.class, "put(PutAbstract)",
				"at []: " + PACKAGE + "Shape is abstract and cannot be read from JSON", JsonCheck.ABSTRACT_REMEDY);
	}

	@Test
	void typesThatBelongToTheCallerAreRefusedWithTheirAlternative() {
		assertRefused(ReturnsStream.class, "all()",
				"its result: java.util.stream.Stream is abstract and cannot be read from JSON",
				"Use a List, or a CursorPage if there can be many elements");
		assertRefused(ReturnsResponse.class, "find()",
				"its result: org.springframework.http.ResponseEntity would be stored by its fields, which can change with any release of its library",
				"Use the type of the body, and leave HTTP to a controller that calls the handler");
		assertRefused(TakesPrincipal.class, "put(Principal)",
				"parameter 'user': java.security.Principal is abstract and cannot be read from JSON",
				"Use the user's name. A handler gets its caller from an injected CallerContext");
	}

	private void assertRefused(Class<?> beanType, String method, String reason, String action) {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		beans.registerBeanDefinition("store", BeanDefinitionBuilder.rootBeanDefinition(beanType).getBeanDefinition());
		Throwable failure = catchThrowable(
				() -> new HandlerRegistry(new PayloadMapper(), false).register(CandidateBean.allIn(beans)));
		assertThat(failure).isInstanceOf(StartupException.class)
			.hasMessage("Method " + beanType.getName() + "." + method + " of bean 'store' cannot be a handler: "
					+ reason + ". " + action + ".");
	}

	record Put(String value) implements Command<String> {

	}

	record Clear() implements Command<Void> {

	}

	@SuppressWarnings("rawtypes")
	record Raw() implements Command {

	}

	record Find(String key) implements Query<Optional<String>> {

	}

	static class Unreadable implements Command<String> {

		Unreadable(Object one, Object two) {
		}

		Unreadable(Object one, Object two, Object three) {
		}

	}

	interface Shape {

		List<String> names();

	}

	record PutAbstract() implements Command<List<Shape>> {

	}

	static class NoParameters {

		@ReplicatedCommand
		String put() {
			return "";
		}

	}

	static class QueryWithContext {

		@ReplicatedQuery
		Optional<String> find(Find query, CommandContext context) {
			return Optional.empty();
		}

	}

	static class TakesString {

		@ReplicatedCommand
		String put(String command) {
			return "";
		}

	}

	static class TakesObject {

		@ReplicatedCommand
		String put(Object command) {
			return "";
		}

	}

	static class TakesPrimitive {

		@ReplicatedCommand
		String put(int command) {
			return "";
		}

	}

	static class TakesInterface {

		@ReplicatedCommand
		String put(Command<String> command) {
			return "";
		}

	}

	static class TakesTwo {

		@ReplicatedCommand
		String put(Put command, String other) {
			return "";
		}

	}

	static class TakesRaw {

		@ReplicatedCommand
		String put(Raw command) {
			return "";
		}

	}

	static class TakesUnreadable {

		@ReplicatedCommand
		String put(Unreadable command) {
			return "";
		}

	}

	static class ReturnsAbstract {

		@ReplicatedCommand
		List<Shape> put(PutAbstract command) {
			return List.of();
		}

	}

	static class ReturnsStream {

		@ReplicatedQuery("all")
		Stream<String> all() {
			return Stream.empty();
		}

	}

	static class ReturnsResponse {

		@ReplicatedQuery("find")
		ResponseEntity<String> find() {
			return ResponseEntity.ok("");
		}

	}

	static class TakesPrincipal {

		@ReplicatedCommand("put")
		void put(Principal user) {
		}

	}

	static class ReturnsInteger {

		@ReplicatedCommand
		Integer put(Put command) {
			return 1;
		}

	}

	static class ReturnsNothing {

		@ReplicatedCommand
		void put(Put command) {
		}

	}

	static class ReturnsSomethingForVoid {

		@ReplicatedCommand
		String clear(Clear command) {
			return "";
		}

	}

	static class ReturnsOtherList {

		@ReplicatedQuery
		Optional<Integer> find(Find query) {
			return Optional.empty();
		}

	}

	static class AsyncMethod {

		@Async
		@ReplicatedCommand
		String put(Put command) {
			return "";
		}

	}

	@Async
	static class AsyncClass {

		@ReplicatedCommand
		String put(Put command) {
			return "";
		}

	}

	static class PrivateMethod {

		@ReplicatedCommand
		private String put(Put command) {
			return "";
		}

	}

	static class StaticMethod {

		@ReplicatedCommand
		static String put(Put command) {
			return "";
		}

	}

	static class LongName {

		static final String NAME = "12345678901234567890123456789012345678901234567890"
				+ "12345678901234567890123456789012345678901234567890"
				+ "12345678901234567890123456789012345678901234567890"
				+ "123456789012345678901234567890123456789012345678901";

		@ReplicatedCommand(NAME)
		String put(Put command) {
			return "";
		}

	}

	static class BlankName {

		@ReplicatedCommand(" ")
		String put(Put command) {
			return "";
		}

	}

}
