package dev.viewstamped.internal.spi.actuate;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import org.jspecify.annotations.Nullable;

/**
 * Registers Micrometer meters that share their tags and unit. A meter holds only a weak
 * reference to a {@code source} object, but a strong one to a {@link Supplier}.
 */
public record Meters(MeterRegistry registry, Tags tags, @Nullable String unit) {

	public Meters(MeterRegistry registry) {
		this(registry, Tags.empty(), null);
	}

	public Meters tagged(String key, String value) {
		return new Meters(this.registry, this.tags.and(key, value), this.unit);
	}

	public Meters in(String baseUnit) {
		return new Meters(this.registry, this.tags, baseUnit);
	}

	public <T> void gauge(String name, String description, T source, ToDoubleFunction<T> value) {
		register(Gauge.builder(name, source, value), description);
	}

	public void gauge(String name, String description, Supplier<Number> value) {
		register(Gauge.builder(name, value), description);
	}

	private void register(Gauge.Builder<?> gauge, String description) {
		gauge.description(description).tags(this.tags).baseUnit(this.unit).register(this.registry);
	}

	public <T> void timeGauge(String name, String description, T source, TimeUnit timeUnit, ToDoubleFunction<T> value) {
		TimeGauge.builder(name, source, timeUnit, value)
			.description(description)
			.tags(this.tags)
			.register(this.registry);
	}

	public void timeGauge(String name, String description, Supplier<Number> value, TimeUnit timeUnit) {
		TimeGauge.builder(name, value, timeUnit).description(description).tags(this.tags).register(this.registry);
	}

	public MultiGauge multiGauge(String name, String description) {
		return MultiGauge.builder(name)
			.description(description)
			.tags(this.tags)
			.baseUnit(this.unit)
			.register(this.registry);
	}

	public <T> void counter(String name, String description, T source, ToDoubleFunction<T> count) {
		FunctionCounter.builder(name, source, count)
			.description(description)
			.tags(this.tags)
			.baseUnit(this.unit)
			.register(this.registry);
	}

}
