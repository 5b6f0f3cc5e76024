package dev.viewstamped.internal.json.check;

import java.io.ObjectOutputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.InetSocketAddress;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.introspect.BeanPropertyDefinition;

import org.springframework.util.ReflectionUtils;

/**
 * Refuses the {@link ForeignClasses foreign classes} whose fields are no lasting or no
 * complete form of their state. Every value is read back before it is stored, so refusing
 * to read such a class also refuses it where no declared type shows it.
 */
public final class UnstorableClasses extends ValueDeserializerModifier {

	private static final long serialVersionUID = 1L;

	@Override
	public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription.Supplier description,
			ValueDeserializer<?> deserializer) {
		Class<?> type = description.getBeanClass();
		ValueDeserializer<?> actual = Objects.requireNonNullElse(deserializer.getDelegatee(), deserializer);
		if (type == InetSocketAddress.class && actual.getClass().getName().startsWith("tools.jackson.databind.")) {
			return new Refusal(type.getName() + " is resolved by some releases of Jackson, and not by others");
		}
		// With a mix-in, the application has defined the form
		String reason = (actual instanceof BeanDeserializerBase && config.findMixInClassFor(type) == null)
				? problemWith(description, ForeignClasses.of(config)) : null;
		return (reason != null) ? new Refusal(type.getName() + " " + reason) : deserializer;
	}

	private static @Nullable String problemWith(BeanDescription.Supplier description, ForeignClasses foreign) {
		Class<?> type = description.getBeanClass();
		// A java.sql.Time is written as its text, and read with valueOf
		if ((type.isRecord() && Modifier.isPublic(type.getModifiers())) || type.getName().equals("java.sql.Time")) {
			return null;
		}
		if (foreign.isPlatform(type) || ForeignClasses.isProtobufMessage(type)) {
			return "would be stored by its fields, which can change with any release of its library";
		}
		for (BeanPropertyDefinition property : description.get().findProperties()) {
			if (property.hasField() && foreign.isPlatform(property.getField().getDeclaringClass())
					&& !property.getField().isPublic() && !property.hasGetter()) {
				return "inherits the private field '%s', which can change with any release of %s"
					.formatted(property.getInternalName(), property.getField().getDeclaringClass().getName());
			}
		}
		return hasTransientState(type, foreign) ? "keeps its data in transient fields, which JSON omits" : null;
	}

	/** A class that serializes itself marks as transient what it writes by hand. */
	private static boolean hasTransientState(Class<?> type, ForeignClasses foreign) {
		Method writer = ReflectionUtils.findMethod(type, "writeObject", ObjectOutputStream.class);
		return writer != null && foreign.isForeign(writer.getDeclaringClass())
				&& RoundTripCheck.hasTransientFields(writer.getDeclaringClass());
	}

	/** The deserializer of a refused class. */
	static final class Refusal extends ValueDeserializer<Object> {

		final String reason;

		Refusal(String reason) {
			this.reason = reason;
		}

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) {
			return context.reportInputMismatch(this, "%s", this.reason);
		}

	}

}
