package dev.viewstamped.internal.spi.actuate;

import java.util.Map;

/**
 * Adds the parts of a feature to the Actuator endpoint {@code vr}. The feature declares
 * one as a bean, which needs no condition: it is called only if the endpoint is
 * available.
 */
@FunctionalInterface
public interface EndpointContributor {

	/**
	 * Create the parts.
	 * @return the parts by the path segment that selects them, which no other feature may
	 * use
	 */
	Map<String, EndpointPart> parts();

}
