package com.example.overrides

import com.ninjasquad.springmockk.MockkBean
import com.ninjasquad.springmockk.MockkSpyBean
import dev.viewstamped.Command
import dev.viewstamped.MapChange
import dev.viewstamped.ReplicatedCommand
import dev.viewstamped.ReplicatedEventListener
import dev.viewstamped.ReplicatedEventListener.Delivery
import dev.viewstamped.ReplicatedQuery
import dev.viewstamped.ReplicatedState
import dev.viewstamped.VrOperations
import dev.viewstamped.test.EmbeddedVr
import dev.viewstamped.test.VrTest
import io.mockk.every
import io.mockk.verify
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Nested
import org.junit.jupiter.api.Test
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.boot.test.context.SpringBootTest
import org.springframework.context.annotation.Import
import org.springframework.stereotype.Service
import org.springframework.test.annotation.DirtiesContext
import org.springframework.test.util.AopTestUtils

/**
 * Tests the bean overrides of SpringMockK on beans with handlers, in the slice and in the whole application.
 */
class MockkBeanTests {

	@Nested
	@VrTest
	inner class MocksInTheSlice : Mocks()

	@Nested
	@SpringBootTest
	@EmbeddedVr
	inner class MocksInTheApplication : Mocks()

	@Nested
	@VrTest
	inner class SpiesInTheSlice : Spies()

	@Nested
	@SpringBootTest
	@EmbeddedVr
	inner class SpiesInTheApplication : Spies()

	@Nested
	@VrTest(Visitors::class)
	inner class MockThatListensToItsOwnMap {

		@MockkBean
		lateinit var guests: Visitors

		@Test
		fun contextStartsWithoutThatMap() {
			every { guests.count() } returns 3
			assertThat(guests.count()).isEqualTo(3)
		}

	}

	open class Visitors(state: ReplicatedState) {

		private val guests = state.map("guests", String::class.java, String::class.java)

		@ReplicatedQuery("guests.count")
		open fun count() = guests.size()

		@ReplicatedEventListener(map = "guests", delivery = Delivery.EVERY_INSTANCE)
		open fun on(change: MapChange<String, String>) {
		}

	}

	@DirtiesContext
	@Import(FinalDoors::class)
	abstract class Mocks {

		@MockkBean
		private lateinit var tickets: Tickets

		@MockkBean
		private lateinit var doors: FinalDoors

		@MockkBean
		private lateinit var guests: Guests

		@MockkBean
		private lateinit var rows: FinalRows

		@Test
		fun mocksReceiveTheCalls(@Autowired vr: VrOperations) {
			every { tickets.sell("A1", any()) } returns "mock"
			every { doors.open(Open("north")) } returns "mock"
			every { guests.named(any()) } returns listOf("mock")
			every { rows.count() } returns 7
			assertThat(tickets.sell("A1", "ann")).isEqualTo("mock")
			assertThat(vr.execute(Open("north"))).isEqualTo("mock")
			assertThat(guests.named("a")).containsExactly("mock")
			assertThat(rows.count()).isEqualTo(7)
		}

	}

	@DirtiesContext
	@Import(FinalDoors::class)
	abstract class Spies {

		@MockkSpyBean
		private lateinit var tickets: Tickets

		@MockkSpyBean
		private lateinit var doors: FinalDoors

		@Test
		fun spiesReceiveTheCalls(@Autowired vr: VrOperations) {
			val spy = AopTestUtils.getUltimateTargetObject<Tickets>(tickets)
			every { spy.sell("B2", any()) } returns "spy"
			assertThat(tickets.sell("A1", "ann")).isEqualTo("ann")
			assertThat(tickets.sell("A1", "bob")).isEqualTo("ann")
			assertThat(tickets.sell("B2", "bob")).isEqualTo("spy")
			assertThat(vr.execute(Open("north"))).isEqualTo("opened north")
			verify { spy.sell("A1", "ann") }
			verify { doors.open(Open("north")) }
		}

	}

}

@Service
class Tickets(state: ReplicatedState) {

	private val owners = state.map("owners", String::class.java, String::class.java)

	@ReplicatedCommand("tickets.sell")
	fun sell(seat: String, customer: String): String = owners.putIfAbsent(seat, customer) ?: customer

}

data class Open(val door: String) : Command<String>

class FinalDoors {

	@ReplicatedCommand
	fun open(command: Open): String = "opened ${command.door}"

}

class FinalRows {

	@ReplicatedQuery("rows.count")
	fun count(): Int = 0

}

interface Guests {

	@ReplicatedQuery("guests.named")
	fun named(prefix: String): List<String>

}
