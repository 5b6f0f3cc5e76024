package com.example.libraries;

import java.util.Base64;
import java.util.Objects;

import com.google.protobuf.Api;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.IdempotencyKeyReusedException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.autoconfigure.VrJsonMapperCustomizer;
import dev.viewstamped.test.VrTest;
import org.junit.jupiter.api.Test;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.io.ParseException;
import org.locationtech.jts.io.WKTReader;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;

import static com.example.libraries.TextForms.asText;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for an application that stores JTS geometries and Protobuf messages, both of
 * which have caches in private fields.
 */
@VrTest(TrustedSerializerTests.Zones.class)
class TrustedSerializerTests {

	private static final String SQUARE = "POLYGON ((0 0, 0 2, 2 2, 2 0, 0 0))";

	@Autowired
	private Zones zones;

	@Test
	void cacheThatACommandFillsIsNoChange() throws ParseException {
		this.zones.put("key", zone(SQUARE, "a"));
		assertThat(this.zones.covers(new WKTReader().read("POINT (1 1)"))).isTrue();
		assertThat(this.zones.get()).isEqualTo(zone(SQUARE, "a"));
	}

	@Test
	void changeInPlaceIsStored() throws ParseException {
		this.zones.put("key", zone(SQUARE, "a"));
		this.zones.mirror();
		assertThat(this.zones.get().area().toText()).isEqualTo("POLYGON ((0 0, 2 0, 2 2, 0 2, 0 0))");
	}

	@Test
	void retryIsComparedByItsJson() throws ParseException {
		this.zones.put("key", zone(SQUARE, "a"));
		this.zones.put("key", zone(SQUARE, "a"));
		assertThatExceptionOfType(IdempotencyKeyReusedException.class)
			.isThrownBy(() -> this.zones.put("key", zone(SQUARE, "b")));
	}

	private static Zone zone(String area, String name) throws ParseException {
		Zone zone = new Zone(new WKTReader().read(area), Api.newBuilder().setName(name).build());
		// Fill the caches
		assertThat(zone.area().getEnvelopeInternal().getArea() + zone.api().getSerializedSize()).isPositive();
		return zone;
	}

	record Zone(Geometry area, Api api) {
	}

	static class Zones {

		private final ReplicatedMap<Integer, Zone> zones;

		Zones(ReplicatedState state) {
			this.zones = state.map("zones", Integer.class, Zone.class);
		}

		@ReplicatedCommand("zones.put")
		public void put(@IdempotencyKey String key, Zone zone) {
			this.zones.put(1, zone);
		}

		@ReplicatedCommand("zones.covers")
		public boolean covers(Geometry point) {
			return get().area().covers(point);
		}

		@ReplicatedCommand("zones.mirror")
		public void mirror() {
			for (Coordinate corner : get().area().getCoordinates()) {
				corner.setCoordinate(new Coordinate(corner.y, corner.x));
			}
		}

		@ReplicatedQuery("zones.get")
		public Zone get() {
			return Objects.requireNonNull(this.zones.get(1));
		}

	}

	@TestConfiguration(proxyBeanMethods = false)
	static class Serializers {

		@Bean
		VrJsonMapperCustomizer serializers() {
			return (builder) -> builder.addModules(
					asText(Geometry.class, Geometry::toText, (text) -> new WKTReader().read(text)),
					asText(Api.class, (api) -> Base64.getEncoder().encodeToString(api.toByteArray()),
							(text) -> Api.parseFrom(Base64.getDecoder().decode(text))));
		}

	}

}
