package dev.viewstamped.internal.feature.event;

import dev.viewstamped.ReplicatedName;
import dev.viewstamped.internal.feature.event.Publication.Event;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link EventTypes} in a process that lacks the publisher's classes, such as a
 * client.
 */
class EventTypesTests {

	private final EventTypes types = new EventTypes();

	@Test
	void sameSimpleNameInAnotherEnclosingClassIsDifferentEvent() {
		this.types.register(Order.Created.class);
		assertThat(this.types.classOf(new Event("Created", "{}", "com.shop.Customer$Created"))).isNull();
		assertThat(this.types.classOf(new Event("Created", "{}", "com.shop.Order$Created")))
			.isEqualTo(Order.Created.class);
	}

	@Test
	void explicitNameSurvivesARename() {
		this.types.register(Order.Settled.class);
		assertThat(this.types.classOf(new Event("Paid", "{}", "com.shop.Invoice$Paid"))).isEqualTo(Order.Settled.class);
	}

	@Test
	void subtypeOfAnOpenTypeIsFoundByItsClassName() {
		this.types.register(Order.class);
		assertThat(this.types.classOf(new Event("Created", "{}", Order.Created.class.getName())))
			.isEqualTo(Order.Created.class);
	}

	interface Order {

		record Created(long cents) implements Order {
		}

		@ReplicatedName("Paid")
		record Settled() {
		}

	}

}
