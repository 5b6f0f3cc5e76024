package dev.viewstamped.simulator;

import java.lang.reflect.AnnotatedElement;
import java.util.stream.Stream;

import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Excludes the tests that the system properties of a run do not select, such as the
 * replay of one seed. JUnit would report them as skipped, which in this build means that
 * the machine lacks something.
 */
public final class UnselectedTestsFilter implements PostDiscoveryFilter {

	@Override
	public FilterResult apply(TestDescriptor test) {
		return FilterResult.includedIf(!(test.getSource().orElse(null) instanceof MethodSource method)
				|| (isSelected(method.getJavaClass()) && isSelected(method.getJavaMethod())));
	}

	private static boolean isSelected(AnnotatedElement test) {
		return Stream.of(test.getAnnotationsByType(EnabledIfSystemProperty.class))
			.allMatch((it) -> matches(it.named(), it.matches()))
				&& Stream.of(test.getAnnotationsByType(DisabledIfSystemProperty.class))
					.noneMatch((it) -> matches(it.named(), it.matches()));
	}

	private static boolean matches(String property, String pattern) {
		String value = System.getProperty(property);
		return value != null && value.matches(pattern);
	}

}
