package dev.viewstamped.internal.map;

import tools.jackson.databind.json.JsonMapper;

/**
 * Supplies the JSON mappers for the values of maps.
 */
public interface ValueMappers {

	/**
	 * Return the mapper for the library's own records, which no customizer affects.
	 */
	JsonMapper json();

	/**
	 * Return the mapper for the map, command or query with the given name.
	 */
	JsonMapper json(String name);

}
