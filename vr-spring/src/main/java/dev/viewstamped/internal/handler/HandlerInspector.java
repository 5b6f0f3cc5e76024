package dev.viewstamped.internal.handler;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.security.Principal;
import java.util.List;
import java.util.stream.BaseStream;
import java.util.stream.Stream;

import dev.viewstamped.CommandContext;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.UsesGlobalState;
import dev.viewstamped.internal.json.JsonArguments;
import dev.viewstamped.internal.json.JsonType;
import dev.viewstamped.internal.json.check.JsonCheck;
import dev.viewstamped.internal.json.form.Unboxed;
import dev.viewstamped.internal.json.form.ValueClass;
import dev.viewstamped.internal.json.mapper.SingletonDeserializer;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.support.LibraryNames;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.core.KotlinDetector;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Validates the signature of a command or query handler method at startup, and derives
 * its {@link HandlerSignature}.
 *
 * @param mapper the serializer for commands and queries
 * @param bean the handler method and its bean
 * @param kind the kind of handler, according to its annotation
 */
record HandlerInspector(PayloadMapper mapper, BeanMethod bean, HandlerKind kind) {

	/**
	 * Retry and cache annotations, which belong on the caller and not on a handler.
	 */
	private static final List<String> CALLER_ANNOTATIONS = List.of(
			"org.springframework.resilience.annotation.Retryable", "org.springframework.retry.annotation.Retryable",
			"io.github.resilience4j.retry.annotation.Retry", "org.springframework.cache.annotation.Cacheable",
			"org.springframework.cache.annotation.CachePut", "org.springframework.cache.annotation.CacheEvict",
			"org.springframework.cache.annotation.Caching", "javax.cache.annotation.CacheResult",
			"javax.cache.annotation.CachePut", "javax.cache.annotation.CacheRemove",
			"javax.cache.annotation.CacheRemoveAll");

	HandlerSignature signature() {
		this.bean.checkSynchronous();
		checkAdvice();
		checkErasedResult();
		checkNoBridge();
		this.bean.checkNotUnboxed(this.kind.messageInterface());
		boolean takesObject = HandlerSignature.takesObject(method(), this.bean.owner().type());
		String name = takesObject ? objectName() : methodName();
		checkLength(name);
		try {
			return new HandlerSignature(name, takesObject ? objectType(name) : argumentsType(name), method(),
					readOptions(), takesObject ? unboxedResultOfMessage() : this.bean.unboxed(-1));
		}
		catch (MisplacedKeyException ex) {
			throw ex.in(this.bean);
		}
	}

	/** The message names the value class, even if Kotlin's reflection is absent. */
	private @Nullable Unboxed unboxedResultOfMessage() {
		ResolvableType result = resultOf(messageClass());
		ValueClass valueClass = ValueClass.of(result.toClass());
		if (KotlinDetector.isKotlinReflectPresent() || valueClass == null) {
			return this.bean.unboxed(-1);
		}
		return (valueClass.field().getType() == method().getReturnType())
				? new Unboxed(valueClass, result.getType(), false) : null;
	}

	private void checkAdvice() {
		for (String annotation : CALLER_ANNOTATIONS) {
			if (this.bean.hasAnnotation(annotation)) {
				String name = "@" + ClassUtils.getShortName(annotation);
				String effect = name.startsWith("@Retry") ? "all other commands would wait for its attempts"
						: "the cache would belong to one replica, and would hold results that are not committed";
				throw invalid("it is annotated with %s, but %s".formatted(name, effect),
						"Move %s from the method and its class to the caller".formatted(name));
			}
		}
	}

	/**
	 * Reject a Kotlin handler that returns a value class erased to {@code Object}, such
	 * as {@code Result}, if Kotlin's reflection cannot show its type. Kotlin marks such a
	 * method with a hyphen in its name.
	 */
	private void checkErasedResult() {
		if (KotlinDetector.isKotlinType(method().getDeclaringClass()) && method().getName().contains("-")
				&& method().getGenericReturnType() == Object.class && !KotlinDetector.isKotlinReflectPresent()) {
			throw invalid("it returns kotlin.Result or another type that is compiled to Object, "
					+ "so the type of its value is unknown", JsonCheck.KOTLIN_RESULT_REMEDY);
		}
	}

	/**
	 * Reject a Kotlin handler that fills a type parameter of its interface with a value
	 * class. It is compiled to two methods, which Spring does not relate to each other.
	 */
	private void checkNoBridge() {
		Class<?> type = this.bean.owner().type();
		List<Method> methods = KotlinDetector.isKotlinType(type) ? List.of(type.getMethods()) : List.of();
		if (methods.stream().anyMatch((each) -> each.isBridge() && each.getName().equals(sourceName()))
				&& methods.stream().anyMatch((each) -> each.getName().startsWith(sourceName() + "-"))) {
			throw invalid("it overrides a generic function with a value class, so no proxy can intercept its calls",
					"Move the handler to a function that overrides no generic function");
		}
	}

	/** Return the name of the method without the suffix that Kotlin may have added. */
	private String sourceName() {
		return method().getName().split("-")[0];
	}

	private ReadOptions readOptions() {
		ReplicatedQuery query = AnnotatedElementUtils.findMergedAnnotation(method(), ReplicatedQuery.class);
		if (query != null && query.consistency() == Consistency.CAUSAL) {
			throw invalid("its consistency is CAUSAL, which needs a token for each call",
					"Remove the attribute, and pass ReadOptions.causalAfter(token) to VrOperations");
		}
		return (query != null) ? new ReadOptions(query.consistency(), null) : ReadOptions.linearizable();
	}

	private String methodName() {
		if ((method().getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) != 0) {
			throw invalid("it is private or static, so no proxy can intercept its calls", "Remove the modifier");
		}
		if (Stream.of(HandlerKind.values()).allMatch((each) -> each.nameOn(method()) != null)) {
			throw invalid("it is annotated as both a command and a query", "Remove one of the annotations");
		}
		String name = this.kind.nameOn(method());
		if (name == null || name.isBlank()) {
			throw invalid(
					"it has no name, and it takes no %s whose class would provide one"
						.formatted(this.kind.messageInterface().getSimpleName()),
					"Give it a name that stays the same in all releases, such as @%s(\"%s.%s\")".formatted(
							this.kind.annotation().getSimpleName(),
							StringUtils.uncapitalize(this.bean.owner().type().getSimpleName()), sourceName()));
		}
		return name;
	}

	private MessageType argumentsType(String name) {
		JsonMapper json = this.mapper.json(name);
		MethodParameters inspected = new MethodParameters(this.bean, this.kind, json);
		List<JsonArguments.Parameter> parameters = inspected.describe();
		parameters.forEach((parameter) -> checkJson(json, parameter.declaredType(json),
				"parameter '%s': ".formatted(parameter.name())));
		Unboxed result = this.bean.unboxed(-1);
		JavaType returned = inspected.resolve((result != null) ? result.type() : method().getGenericReturnType());
		checkJson(json, returned, "its result: ");
		KeyDeclaration key = KeyDeclaration.in(this.kind, inspected.declarations(), parameters);
		PartitionDeclaration partitions = PartitionDeclaration.in(inspected.declarations(), parameters,
				usesGlobalState());
		try {
			MessageType type = new MessageType(this.kind, new JsonArguments(json, parameters),
					JsonType.boxing(json, returned), key, partitions);
			type.prepare();
			return type;
		}
		catch (IllegalArgumentException ex) {
			throw invalid(String.valueOf(ex.getMessage()), "Change the name in @JsonProperty or @JsonAlias");
		}
	}

	private MessageType objectType(String name) {
		MessageType type = this.mapper.typeOf(this.kind, messageClass(), name);
		JsonMapper json = this.mapper.json(name);
		KeyDeclaration.checkNoneOn(new MethodParameters(this.bean, this.kind, json).declarations());
		PartitionDeclaration.checkNoneOn(new MethodParameters(this.bean, this.kind, json).declarations());
		checkReturnType(type);
		// Inspect the library's own types lazily, as most applications use few of them
		if (!LibraryNames.isOwn(name, messageClass())) {
			checkJson(json, json.constructType(messageClass()), "");
			checkJson(json, ((JsonType) type.result()).type(), "");
			type.prepare();
		}
		return usesGlobalState() ? type.usingGlobalState() : type;
	}

	private boolean usesGlobalState() {
		return this.bean.hasAnnotation(UsesGlobalState.class.getName());
	}

	private String objectName() {
		if (!takesMessage()) {
			String context = (this.kind == HandlerKind.COMMAND) ? " and an optional CommandContext" : "";
			throw invalid(
					"it is private or static, or its parameters are not a class that implements %s<R>%s"
						.formatted(this.kind.messageInterface().getSimpleName(), context),
					"Declare it like 'String handle(Message %s)', where Message is a record that implements %s<String>"
						.formatted(this.kind, this.kind.messageInterface().getSimpleName()));
		}

		String declared = this.kind.nameOn(method());
		String name = (declared == null || declared.isEmpty()) ? TypeNames.of(messageClass()) : declared;
		String explicit = TypeNames.explicit(messageClass());
		if (explicit != null && !explicit.equals(name)) {
			throw invalid("its name '%s' differs from the @ReplicatedName '%s' of its %s".formatted(name, explicit,
					this.kind), "Remove the name from the method's annotation");
		}
		if (name.isBlank()) {
			throw invalid("its name '" + name + "' is blank",
					"Give the " + this.kind + " a name, or omit the name to use the simple name of its class");
		}
		return name;
	}

	private void checkLength(String name) {
		if (name.length() > TypeNames.MAX_LENGTH) {
			throw invalid("its name '%s' has %s characters, but at most %s are allowed".formatted(name, name.length(),
					TypeNames.MAX_LENGTH), "Give the " + this.kind + " a shorter name");
		}
	}

	private StartupException invalid(String reason, String action) {
		return this.bean.invalid(reason, action);
	}

	private Method method() {
		return this.bean.method();
	}

	private boolean takesMessage() {
		Class<?>[] parameters = method().getParameterTypes();
		boolean withContext = this.kind == HandlerKind.COMMAND && parameters.length == 2
				&& parameters[1] == CommandContext.class;
		return (method().getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) == 0
				&& (parameters.length == 1 || withContext) && !Modifier.isAbstract(messageClass().getModifiers())
				&& resultOf(messageClass()).resolve() != null;
	}

	private Class<?> messageClass() {
		return ResolvableType.forMethodParameter(method(), 0, this.bean.owner().type()).toClass();
	}

	private ResolvableType resultOf(Class<?> messageClass) {
		return ResolvableType.forClass(messageClass).as(this.kind.messageInterface()).getGeneric(0);
	}

	private void checkReturnType(MessageType type) {
		ResolvableType result = resultOf(type.messageClass());
		Unboxed unboxed = unboxedResultOfMessage();
		ResolvableType returned = (unboxed != null) ? ResolvableType.forType(unboxed.type())
				: ResolvableType.forMethodReturnType(method(), this.bean.owner().type());
		boolean matches = (returned.toClass() == void.class) ? hasOneValue(type.result().rawClass())
				: result.isAssignableFrom(boxed(returned));
		if (!matches) {
			throw invalid(
					"it returns %s, but the result type of %s is %s".formatted(returned, type.messageClass().getName(),
							result),
					(type.result().rawClass() == Void.class) ? "Change its return type to void"
							: "Change its return type to " + result);
		}
	}

	/** If the result type has only one value, the method may return void. */
	private static boolean hasOneValue(Class<?> result) {
		return result == Void.class || SingletonDeserializer.of(result) != null;
	}

	private void checkJson(JsonMapper json, JavaType type, String place) {
		boolean unchecked = type.isPrimitive() || type.hasRawClass(Void.class) || type.hasRawClass(Object.class);
		JsonCheck check = new JsonCheck(json);
		String problem = unchecked ? null : check.problemWith(type);
		if (problem != null) {
			throw invalid(place + problem, remedyFor(type.getRawClass(), check));
		}
	}

	private static String remedyFor(Class<?> type, JsonCheck check) {
		if (BaseStream.class.isAssignableFrom(type)) {
			return "Use a List, or a CursorPage if there can be many elements";
		}
		if (Principal.class.isAssignableFrom(type)) {
			return "Use the user's name. A handler gets its caller from an injected CallerContext";
		}
		// Compare the class name, because Spring's web support is optional
		if (type.getName().equals("org.springframework.http.ResponseEntity")) {
			return "Use the type of the body, and leave HTTP to a controller that calls the handler";
		}
		return check.remedy();
	}

	private static ResolvableType boxed(ResolvableType type) {
		@Nullable Class<?> resolved = type.resolve();
		return (resolved != null && resolved.isPrimitive())
				? ResolvableType.forClass(ClassUtils.resolvePrimitiveIfNecessary(resolved)) : type;
	}

}
