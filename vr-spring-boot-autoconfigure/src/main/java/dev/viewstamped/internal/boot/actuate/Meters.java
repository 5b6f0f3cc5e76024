package dev.viewstamped.internal.boot.actuate;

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
 * Registers meters that share their tags and unit. A meter refers to its source weakly,
 * and to a supplier strongly.
 */
record Meters(MeterRegistry registry, Tags tags, @Nullable String unit) {

	Meters(MeterRegistry registry) {
		this(registry, Tags.empty(), null);
	}

	Meters tagged(String key, String value) {
		return new Meters(this.registry, this.tags.and(key, value), this.unit);
	}

	Meters in(String baseUnit) {
		return new Meters(this.registry, this.tags, baseUnit);
	}

	<T> void gauge(String name, String description, T source, ToDoubleFunction<T> value) {
		register(Gauge.builder(name, source, value), description);
	}

	void gauge(String name, String description, Supplier<Number> value) {
		register(Gauge.builder(name, value), description);
	}

	private void register(Gauge.Builder<?> gauge, String description) {
		gauge.description(description).tags(this.tags).baseUnit(this.unit).register(this.registry);
	}

	<T> void timeGauge(String name, String description, T source, TimeUnit timeUnit, ToDoubleFunction<T> value) {
		TimeGauge.builder(name, source, timeUnit, value)
			.description(description)
			.tags(this.tags)
			.register(this.registry);
	}

	void timeGauge(String name, String description, Supplier<Number> value, TimeUnit timeUnit) {
		TimeGauge.builder(name, value, timeUnit).description(description).tags(this.tags).register(this.registry);
	}

	MultiGauge multiGauge(String name, String description) {
		return MultiGauge.builder(name)
			.description(description)
			.tags(this.tags)
			.baseUnit(this.unit)
			.register(this.registry);
	}

	<T> void counter(String name, String description, T source, ToDoubleFunction<T> count) {
		FunctionCounter.builder(name, source, count)
			.description(description)
			.tags(this.tags)
			.baseUnit(this.unit)
			.register(this.registry);
	}

}
