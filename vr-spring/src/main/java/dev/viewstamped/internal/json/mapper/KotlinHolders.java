package dev.viewstamped.internal.json.mapper;

import java.util.Arrays;
import java.util.Set;

import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.deser.ValueInstantiator;

import org.springframework.objenesis.SpringObjenesis;

/**
 * Instantiates Kotlin value classes and tuples, whose constructors are hidden or have no
 * parameter names. These classes have no state other than the fields that Jackson then
 * sets.
 */
final class KotlinHolders extends ValueInstantiator.Base {

	private static final Set<String> TUPLES = Set.of("kotlin.Pair", "kotlin.Triple");

	private static final SpringObjenesis OBJENESIS = new SpringObjenesis();

	KotlinHolders(Class<?> type) {
		super(type);
	}

	static boolean supports(Class<?> type) {
		return TUPLES.contains(type.getName())
				|| Arrays.stream(type.getDeclaredMethods()).anyMatch((method) -> method.getName().equals("box-impl"));
	}

	@Override
	public boolean canCreateUsingDefault() {
		return true;
	}

	@Override
	public Object createUsingDefault(DeserializationContext context) {
		return OBJENESIS.newInstance(getValueClass());
	}

}
