package dev.viewstamped.test;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import dev.viewstamped.CallInterceptor;
import dev.viewstamped.ExceptionTypesCustomizer;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.autoconfigure.VrJsonMapperCustomizer;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.TypeExcludeFilter;
import org.springframework.boot.test.context.filter.annotation.StandardAnnotationCustomizableTypeExcludeFilter;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.core.type.classreading.MetadataReaderFactory;
import org.springframework.core.type.filter.AbstractTypeHierarchyTraversingFilter;
import org.springframework.core.type.filter.TypeFilter;

/**
 * {@link TypeExcludeFilter} for {@link VrTest @VrTest}.
 */
class VrTypeExcludeFilter extends StandardAnnotationCustomizableTypeExcludeFilter<VrTest> {

	static final Set<Class<?>> CUSTOMIZERS = Set.of(CallInterceptor.class, ExceptionTypesCustomizer.class,
			VrJsonMapperCustomizer.class);

	private static final TypeFilter HANDLERS = new AbstractTypeHierarchyTraversingFilter(true, true) {

		@Override
		protected boolean matchSelf(MetadataReader reader) {
			return Stream.of(ReplicatedCommand.class, ReplicatedQuery.class, ReplicatedEventListener.class)
				.anyMatch((annotation) -> reader.getAnnotationMetadata().hasAnnotatedMethods(annotation.getName()));
		}

		@Override
		protected @Nullable Boolean matchSuperClass(String name) {
			return name.startsWith("java.") ? Boolean.FALSE : null;
		}

		@Override
		protected @Nullable Boolean matchInterface(String name) {
			return matchSuperClass(name);
		}

	};

	VrTypeExcludeFilter(Class<?> testClass) {
		super(testClass);
	}

	@Override
	protected Set<Class<?>> getKnownIncludes() {
		return CUSTOMIZERS;
	}

	@Override
	protected Set<Class<?>> getComponentIncludes() {
		return Set.copyOf(List.of(getAnnotation().getClassArray("handlers")));
	}

	@Override
	protected boolean include(MetadataReader reader, MetadataReaderFactory factory) throws IOException {
		return super.include(reader, factory) || getComponentIncludes().stream()
			.anyMatch((type) -> type.getName().equals(reader.getClassMetadata().getClassName()));
	}

	@Override
	protected boolean defaultInclude(MetadataReader reader, MetadataReaderFactory factory) throws IOException {
		return super.defaultInclude(reader, factory)
				|| reader.getAnnotationMetadata().isAnnotated(SliceBeans.ENABLE_METHOD_SECURITY)
				|| (getComponentIncludes().isEmpty() && HANDLERS.match(reader, factory));
	}

}
