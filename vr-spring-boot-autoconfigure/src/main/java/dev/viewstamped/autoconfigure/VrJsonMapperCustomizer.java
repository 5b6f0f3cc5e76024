package dev.viewstamped.autoconfigure;

import tools.jackson.databind.json.JsonMapper;

/**
 * Callback that adds Jackson modules and mix-ins to the mapper for the application's
 * values, arguments, results and events. Declare it as a bean; several are applied in
 * their {@link org.springframework.core.annotation.Order order}. It never affects the
 * keys of maps or the library's own records.
 * <p>
 * Every process that reads or writes the affected types, clients too, needs the same
 * modules, and they must be able to read what earlier releases stored. A value that does
 * not survive the round trip through them is refused.
 */
@FunctionalInterface
public interface VrJsonMapperCustomizer {

	/**
	 * Customize the mapper.
	 * @param builder the builder, which is configured for lossless round trips and
	 * rolling releases. Add to it, and leave its features as they are
	 */
	void customize(JsonMapper.Builder builder);

}
