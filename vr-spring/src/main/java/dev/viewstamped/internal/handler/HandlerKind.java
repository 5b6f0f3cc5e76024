package dev.viewstamped.internal.handler;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Objects;

import dev.viewstamped.Command;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;

/**
 * The kind of a handler: command or query.
 */
public enum HandlerKind {

	COMMAND("command", Command.class, ReplicatedCommand.class),

	QUERY("query", Query.class, ReplicatedQuery.class);

	private final String noun;

	private final Class<?> messageInterface;

	private final Class<? extends Annotation> annotation;

	HandlerKind(String noun, Class<?> messageInterface, Class<? extends Annotation> annotation) {
		this.noun = noun;
		this.messageInterface = messageInterface;
		this.annotation = annotation;
	}

	Class<?> messageInterface() {
		return this.messageInterface;
	}

	Class<? extends Annotation> annotation() {
		return this.annotation;
	}

	/**
	 * Return the name that the method's annotation declares.
	 * @return the name, an empty string for the default, or {@code null} if the method is
	 * not annotated
	 */
	@Nullable String nameOn(Method method) {
		return MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY)
			.get(this.annotation)
			.getValue(MergedAnnotation.VALUE, String.class)
			.orElse(null);
	}

	/**
	 * Return the topmost method in the type hierarchy that declares the same handler.
	 */
	Method topmostDeclarationOf(Method method) {
		String name = nameOn(method);
		return MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY)
			.stream(this.annotation)
			.filter((declared) -> declared.getString(MergedAnnotation.VALUE).equals(name))
			.map((declared) -> (Method) Objects.requireNonNull(declared.getSource()))
			.reduce(method, (_, upper) -> upper);
	}

	@Override
	public String toString() {
		return this.noun;
	}

}
