package dev.viewstamped.internal.service.json;

import org.jspecify.annotations.Nullable;

/**
 * Takes a value apart into its components and puts it together again.
 */
interface Components {

	@Nullable Object get(Object value, int index);

	Object create(@Nullable Object[] components) throws Exception;

	/**
	 * Return whether {@link #create}, which may validate or normalize, leaves these
	 * components unchanged.
	 */
	boolean retains(@Nullable Object[] components);

}
