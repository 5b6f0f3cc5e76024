package dev.viewstamped.internal.spi.actuate;

/**
 * Adds the meters of a feature, which declares one as a bean. Unlike Micrometer's
 * {@code MeterBinder}, such a bean needs no condition: it is called only if the
 * application has a meter registry.
 */
@FunctionalInterface
public interface MeterContributor {

	void bindTo(Meters meters);

}
