package dev.viewstamped.internal.json.check;

import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonTypeInfo.Id;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.jsontype.NamedType;

import org.springframework.util.StringUtils;

/**
 * Refuses a type whose subtypes share a stored name, because Jackson would read the
 * values of one as the other.
 */
public final class SubtypeNames {

	static final String CLASH = "are both stored under the name";

	static final String REMEDY = "Annotate one of them with a @JsonTypeName that no other subtype has. "
			+ "If values are already stored, choose the class that has none";

	private SubtypeNames() {
	}

	public static void check(MapperConfig<?> config, AnnotatedClass base, Id id) {
		if (id != Id.SIMPLE_NAME && id != Id.NAME) {
			return;
		}
		Map<String, Class<?>> byName = new HashMap<>();
		for (NamedType subtype : config.getSubtypeResolver().collectAndResolveSubtypesByClass(config, base)) {
			Class<?> type = subtype.getType();
			String implicit = (id == Id.NAME) ? StringUtils.unqualify(type.getName()) : type.getSimpleName();
			String name = subtype.hasName() ? subtype.getName() : implicit;
			Class<?> other = (Modifier.isAbstract(type.getModifiers()) && !type.isEnum()) ? null
					: byName.put(name, type);
			if (other != null && other != type) {
				throw new IllegalArgumentException(
						"%s and %s %s '%s'".formatted(other.getName(), type.getName(), CLASH, name));
			}
		}
	}

}
