package dev.viewstamped.internal.json.form;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import kotlin.Metadata;
import kotlin.jvm.JvmClassMappingKt;
import kotlin.reflect.KClass;
import kotlin.reflect.KFunction;
import kotlin.reflect.KParameter;
import kotlin.reflect.KProperty;
import kotlin.reflect.KType;
import kotlin.reflect.KTypeParameter;
import kotlin.reflect.jvm.ReflectJvmMapping;
import org.jspecify.annotations.Nullable;

import org.springframework.core.KotlinDetector;
import org.springframework.core.ResolvableType;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/**
 * Finds {@link Unboxed} declarations with Kotlin's reflection. Without that library, the
 * underlying value is stored as it was compiled, which is correct only for the
 * application's own value classes.
 */
final class KotlinDeclarations {

	/** The {@link Metadata#k() kind} of a class that is neither a file nor a lambda. */
	private static final int CLASS = 1;

	private KotlinDeclarations() {
	}

	static @Nullable Unboxed find(Field field) {
		KProperty<?> property = canInspect(field.getDeclaringClass()) ? ReflectJvmMapping.getKotlinProperty(field)
				: null;
		// The field of a delegated property holds the delegate
		return (property != null && property.getName().equals(field.getName()))
				? find(property.getReturnType(), field.getType()) : null;
	}

	static @Nullable Unboxed find(Method method, int index) {
		KFunction<?> function = canInspect(method.getDeclaringClass()) ? ReflectJvmMapping.getKotlinFunction(method)
				: null;
		if (function == null) {
			return null;
		}
		List<KParameter> parameters = function.getParameters()
			.stream()
			.filter((parameter) -> parameter.getKind() != KParameter.Kind.INSTANCE)
			.toList();
		return (index == -1) ? find(function.getReturnType(), method.getReturnType())
				: find(parameters.get(index).getType(), method.getParameterTypes()[index]);
	}

	private static @Nullable Unboxed find(KType declared, Class<?> compiled) {
		ResolvableType type = resolve(declared);
		ValueClass valueClass = ValueClass.of(type.toClass());
		if (valueClass == null || compiled == valueClass.type()) {
			return null;
		}
		// Jackson resolves the type variables of the owner only in the compiled type
		boolean unresolved = valueClass.field().getGenericType() instanceof ParameterizedType
				&& hasTypeVariable(declared);
		return unresolved ? null : new Unboxed(valueClass, type.getType(), declared.isMarkedNullable());
	}

	private static boolean hasTypeVariable(@Nullable KType type) {
		return type != null && (type.getClassifier() instanceof KTypeParameter
				|| type.getArguments().stream().anyMatch((argument) -> hasTypeVariable(argument.getType())));
	}

	private static ResolvableType resolve(@Nullable KType type) {
		if (type != null && type.getClassifier() instanceof KClass<?> kotlinClass) {
			Class<?> raw = JvmClassMappingKt.getJavaObjectType(kotlinClass);
			ResolvableType[] arguments = type.getArguments()
				.stream()
				.map((argument) -> resolve(argument.getType()))
				.toArray(ResolvableType[]::new);
			return (arguments.length > 0 && arguments.length == raw.getTypeParameters().length)
					? ResolvableType.forClassWithGenerics(raw, arguments) : ResolvableType.forClass(raw);
		}
		return ResolvableType.forClass(Object.class);
	}

	private static boolean canInspect(Class<?> type) {
		if (KotlinDetector.isKotlinReflectPresent()) {
			return type.getAnnotation(Metadata.class).k() == CLASS;
		}
		Assert.isTrue(!mentionsStandardValueClass(type, List.of()),
				() -> ("%s uses a value class of Kotlin's standard library, such as Duration or UInt, whose type only "
						+ "Kotlin's reflection shows. Add the dependency org.jetbrains.kotlin:kotlin-reflect")
					.formatted(type.getName()));
		return false;
	}

	private static boolean mentionsStandardValueClass(Class<?> type, List<Class<?>> path) {
		List<Class<?>> longer = Stream.concat(path.stream(), Stream.of(type)).toList();
		return !path.contains(type) && Arrays.stream(type.getAnnotation(Metadata.class).d2())
			.filter((text) -> text.matches("L[^;]+;"))
			.map((descriptor) -> descriptor.substring(1, descriptor.length() - 1).replace('/', '.'))
			.filter((name) -> ClassUtils.isPresent(name, type.getClassLoader()))
			.map((name) -> ValueClass.of(ClassUtils.resolveClassName(name, type.getClassLoader())))
			.filter(Objects::nonNull)
			.anyMatch((used) -> used.isStandard() || mentionsStandardValueClass(used.type(), longer));
	}

}
