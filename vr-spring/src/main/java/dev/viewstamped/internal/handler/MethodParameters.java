package dev.viewstamped.internal.handler;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.viewstamped.CallerContext;
import dev.viewstamped.internal.json.JsonArguments;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.Nullness;
import org.springframework.core.ParameterNameDiscoverer;

/**
 * Describes the parameters of a handler method for {@link JsonArguments}. The names come
 * from the topmost annotated declaration, which is all that a client of an interface
 * sees. Parameter annotations are read from both that declaration and the implementation.
 */
final class MethodParameters {

	private static final ParameterNameDiscoverer NAMES = new DefaultParameterNameDiscoverer();

	private final BeanMethod bean;

	private final JsonMapper mapper;

	/** The handler's topmost annotated declaration, then its implementation. */
	private final List<Method> declarations;

	MethodParameters(BeanMethod bean, HandlerKind kind, JsonMapper mapper) {
		this.bean = bean;
		this.mapper = mapper;
		this.declarations = List.of(kind.topmostDeclarationOf(bean.method()), bean.method());
	}

	/**
	 * Describe all parameters.
	 * @throws StartupException if one of them cannot be sent
	 */
	List<JsonArguments.Parameter> describe() {
		return IntStream.range(0, this.bean.method().getParameterCount()).mapToObj(this::describe).toList();
	}

	List<Method> declarations() {
		return this.declarations;
	}

	/**
	 * Resolve the type variables in a type of the method against the class of the bean.
	 */
	JavaType resolve(Type type) {
		JavaType declaring = this.mapper.constructType(this.bean.owner().type())
			.findSuperType(this.bean.method().getDeclaringClass());
		return this.mapper.getTypeFactory().resolveMemberType(type, declaring.getBindings());
	}

	private JsonArguments.Parameter describe(int index) {
		JavaType type = resolve(this.bean.method().getGenericParameterTypes()[index]);
		if (type.isTypeOrSubTypeOf(CallerContext.class)) {
			throw this.bean.invalid("its callers would have to pass a " + type.getRawClass().getSimpleName(),
					"Remove the parameter, and inject the %s into the bean"
						.formatted(type.getRawClass().getSimpleName()));
		}
		List<Parameter> parameters = this.declarations.stream().map((method) -> method.getParameters()[index]).toList();
		String name = null;
		List<String> aliases = new ArrayList<>();
		for (Parameter parameter : parameters) {
			for (Annotation annotation : parameter.getAnnotations()) {
				if (annotation instanceof JsonAlias alias) {
					aliases.addAll(List.of(alias.value()));
				}
				else if (annotation instanceof JsonProperty property) {
					name = (name != null || property.value().isEmpty()) ? name : property.value();
				}
				else if (annotation.annotationType().isAnnotationPresent(JacksonAnnotation.class)) {
					throw this.bean.invalid(
							"@%s has no effect on a parameter".formatted(annotation.annotationType().getSimpleName()),
							"Pass a record, and put the annotation on its component");
				}
			}
		}
		boolean nullable = !type.isPrimitive()
				&& parameters.stream().anyMatch((parameter) -> Nullness.forParameter(parameter) == Nullness.NULLABLE);
		return new JsonArguments.Parameter((name != null) ? name : compiledName(index), aliases, type, nullable,
				this.bean.unboxed(index));
	}

	private String compiledName(int index) {
		Method declaration = this.declarations.getFirst();
		@Nullable String[] names = NAMES.getParameterNames(declaration);
		String name = (names != null) ? names[index] : null;
		if (name == null) {
			throw this.bean.invalid(
					"its arguments are sent by name, but %s was compiled without parameter names"
						.formatted(declaration.getDeclaringClass().getName()),
					"Compile it with -parameters (Kotlin: -java-parameters), as Spring Boot's build plugins do");
		}
		return name;
	}

}
