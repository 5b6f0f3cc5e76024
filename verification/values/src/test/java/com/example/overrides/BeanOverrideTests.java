package com.example.overrides;

import java.lang.annotation.Annotation;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import com.example.overrides.Refunds.Refund;
import dev.viewstamped.VrOperations;
import dev.viewstamped.test.EmbeddedVr;
import dev.viewstamped.test.VrTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.core.ResolvableType;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.bean.override.BeanOverride;
import org.springframework.test.context.bean.override.BeanOverrideHandler;
import org.springframework.test.context.bean.override.BeanOverrideProcessor;
import org.springframework.test.context.bean.override.BeanOverrideStrategy;
import org.springframework.test.context.bean.override.convention.TestBean;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;
import org.springframework.test.util.AopTestUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willReturn;

/**
 * Tests Spring's bean overrides on beans with handlers, in the slice and in the whole
 * application.
 */
class BeanOverrideTests {

	@Nested
	@VrTest
	class FakesInTheSlice extends Fakes {

	}

	@Nested
	@SpringBootTest
	@EmbeddedVr
	class FakesInTheApplication extends Fakes {

	}

	@Nested
	@VrTest({ Seats.class, Refunds.class })
	class PlainInstancesInTheSlice extends PlainInstances {

	}

	@Nested
	@SpringBootTest
	@EmbeddedVr
	class PlainInstancesInTheApplication extends PlainInstances {

	}

	@Nested
	@VrTest
	class MocksInTheSlice extends Mocks {

	}

	@Nested
	@SpringBootTest
	@EmbeddedVr
	class MocksInTheApplication extends Mocks {

	}

	@Nested
	@VrTest
	class SpiesInTheSlice extends Spies {

	}

	@Nested
	@SpringBootTest
	@EmbeddedVr
	class SpiesInTheApplication extends Spies {

	}

	@Nested
	@VrTest
	class CustomOverrideInTheSlice extends CustomOverride {

	}

	@Nested
	@SpringBootTest(properties = "spring.main.lazy-initialization=true")
	@EmbeddedVr
	class CustomOverrideInALazyApplication extends CustomOverride {

	}

	@DirtiesContext
	abstract static class Fakes {

		@TestBean
		private Seats seats;

		@TestBean
		private Refunds refunds;

		@TestBean
		private Prices prices;

		static Seats seats() {
			return new FakeSeats();
		}

		static Refunds refunds() {
			return new Refunds() {

				private int calls;

				@Override
				String refund(Refund command) {
					return "call " + ++this.calls;
				}

			};
		}

		static Prices prices() {
			return (seats) -> Optional.of(7L);
		}

		@Test
		void fakesReceiveTheCallsAndMayRecordThem(@Autowired VrOperations vr) {
			assertThat(this.seats.hold("A1")).isEqualTo("fake");
			assertThat(((FakeSeats) this.seats).held).containsExactly("A1");
			assertThat(vr.execute(new Refund("A1"))).isEqualTo("call 1");
			assertThat(this.prices.quote(List.of("A1"))).contains(7L);
		}

	}

	@DirtiesContext
	abstract static class PlainInstances {

		@TestBean
		private Seats seats;

		@TestBean
		private Refunds refunds;

		static Seats seats() {
			return new Seats();
		}

		static Refunds refunds() {
			return new Refunds();
		}

		@Test
		void instancesOfTheRealClassesReceiveTheCalls(@Autowired VrOperations vr) {
			assertThat(this.seats.hold("A1")).isEqualTo("held A1");
			assertThat(vr.execute(new Refund("A1"))).isEqualTo("refunded A1");
		}

	}

	@DirtiesContext
	abstract static class Mocks {

		@MockitoBean
		private Seats seats;

		@MockitoBean
		private Refunds refunds;

		@MockitoBean
		private Prices prices;

		@Test
		void mocksReceiveTheCalls(@Autowired VrOperations vr) {
			given(this.seats.hold("A1")).willReturn("mock");
			given(this.refunds.refund(new Refund("A1"))).willReturn("mock");
			assertThat(this.seats.hold("A1")).isEqualTo("mock");
			assertThat(vr.execute(new Refund("A1"))).isEqualTo("mock");
			assertThat(this.prices.quote(List.of("A1"))).isEmpty();
		}

	}

	@DirtiesContext
	abstract static class Spies {

		@MockitoSpyBean
		private Seats seats;

		@MockitoSpyBean
		private Refunds refunds;

		@Test
		void spiesReceiveTheCalls(@Autowired VrOperations vr) {
			Seats spy = AopTestUtils.getUltimateTargetObject(this.seats);
			willReturn("spy").given(spy).hold("B2");
			assertThat(this.seats.hold("A1")).isEqualTo("held A1");
			assertThat(this.seats.hold("B2")).isEqualTo("spy");
			assertThat(vr.execute(new Refund("A1"))).isEqualTo("refunded A1");
			then(this.seats).should().hold("A1");
			then(this.refunds).should().refund(new Refund("A1"));
		}

	}

	@DirtiesContext
	abstract static class CustomOverride {

		@FakeSeatsBean
		private Seats seats;

		@Test
		void replacementReceivesTheCalls() {
			assertThat(this.seats.hold("A1")).isEqualTo("fake");
		}

	}

	static final class FakeSeats extends Seats {

		private final List<String> held = new ArrayList<>();

		@Override
		String hold(String seat) {
			this.held.add(seat);
			return "fake";
		}

	}

	@Target(ElementType.FIELD)
	@Retention(RetentionPolicy.RUNTIME)
	@BeanOverride(FakeSeatsProcessor.class)
	@interface FakeSeatsBean {

	}

	static class FakeSeatsProcessor implements BeanOverrideProcessor {

		@Override
		public BeanOverrideHandler createHandler(Annotation annotation, Class<?> testClass, Field field) {
			return new BeanOverrideHandler(field, ResolvableType.forField(field), null, "",
					BeanOverrideStrategy.REPLACE) {

				@Override
				protected Object createOverrideInstance(String name, @Nullable BeanDefinition definition,
						@Nullable Object existing) {
					return new FakeSeats();
				}

			};
		}

	}

}
