package dev.viewstamped.autoconfigure;

import java.io.FileNotFoundException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.annotation.Role;
import org.springframework.util.ResourceUtils;

/**
 * Binds the paths of {@link VrProperties} as locations in the file system. Spring's own
 * conversion first looks on the class path or among the web server's documents, and
 * Tomcat refuses a path that starts with two dots.
 */
@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
class PathBinding implements ConfigurationPropertiesBindHandlerAdvisor {

	private static final ConfigurationPropertyName PREFIX = ConfigurationPropertyName.of("vr");

	@Override
	public BindHandler apply(BindHandler parent) {
		return new AbstractBindHandler(parent) {

			private final Set<ConfigurationPropertyName> paths = new HashSet<>();

			@Override
			@SuppressWarnings("unchecked")
			public <T> @Nullable Bindable<T> onStart(ConfigurationPropertyName name, Bindable<T> target,
					BindContext context) {
				if (target.getType().toClass() != Path.class || !PREFIX.isAncestorOf(name)) {
					return super.onStart(name, target, context);
				}
				this.paths.add(name);
				return super.onStart(name, (Bindable<T>) Bindable.of(Object.class), context);
			}

			@Override
			public @Nullable Object onSuccess(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
					Object result) {
				Object value = super.onSuccess(name, target, context, result);
				return this.paths.contains(name) ? toPath(result.toString()) : value;
			}

		};
	}

	private static @Nullable Path toPath(String location) {
		try {
			return location.isBlank() ? null : ResourceUtils.getFile(location).toPath();
		}
		catch (FileNotFoundException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
