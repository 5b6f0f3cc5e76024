package com.example.tills

import com.example.stored.Cents
import com.example.stored.MaybeId
import com.example.stored.Name
import com.example.stored.Seat
import com.example.stored.Timeout
import dev.viewstamped.Command
import dev.viewstamped.CommandFailedException
import dev.viewstamped.IdempotencyKey
import dev.viewstamped.PartitionKey
import dev.viewstamped.Query
import dev.viewstamped.ReplicatedCommand
import dev.viewstamped.ReplicatedEventListener
import dev.viewstamped.ReplicatedEventListener.Delivery
import dev.viewstamped.ReplicatedName
import dev.viewstamped.ReplicatedQuery
import dev.viewstamped.ReplicatedState
import dev.viewstamped.VrOperations
import dev.viewstamped.autoconfigure.ImportReplicatedServices
import dev.viewstamped.autoconfigure.VrAutoConfiguration
import dev.viewstamped.test.VrTest
import kotlin.time.Duration
import kotlin.time.Duration.Companion.seconds
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.CsvSource
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.boot.autoconfigure.AutoConfigurations
import org.springframework.boot.test.context.runner.WebApplicationContextRunner

/**
 * Tests for value classes and primitive types as arguments, results and keys.
 */
@VrTest(ValueClassTests.Till::class)
class ValueClassTests @Autowired constructor(private val till: Till, private val vr: VrOperations) {

	@Test
	fun commandReturnsAValueClass() {
		assertThat(vr.execute(Sell(Name("ann"), Cents(5)))).isEqualTo(Cents(5))
		assertThat(vr.execute(Sell(Name("ann"), Cents(2)))).isEqualTo(Cents(7))
		assertThat(vr.query(FirstCustomer())).isEqualTo(Name("ann"))
	}

	@Test
	fun commandHasAnIdempotencyKeyBesideAValueClass() {
		repeat(2) { assertThat(vr.execute(Sell(Name("ann"), Cents(5), "key"))).isEqualTo(Cents(5)) }
	}

	@Test
	fun nullableResultMayBeNull() {
		assertThat(vr.query(FirstCustomer())).isNull()
		assertThat(vr.read { till.firstCustomer(FirstCustomer()) }).isNull()
	}

	@Test
	fun valueClassAroundNullNeverBecomesNull() {
		assertThat(till.echo(MaybeId(null))).isEqualTo(MaybeId(null))
		assertThat(vr.execute(Identify("a"))).isEqualTo(MaybeId("a"))
		assertThrows<CommandFailedException> { vr.execute(Identify(null)) }
		assertThat(assertThrows<IllegalArgumentException> { till.count(listOf(MaybeId(null))) })
			.hasMessageContaining("is a value class around null")
	}

	@Test
	fun argumentsAndResultsHaveTheFormOfStoredValues() {
		assertThat(till.extend(Name("key"), Timeout(30.seconds), UInt.MAX_VALUE)).isEqualTo(31.seconds)
		assertThat(vr.execute(Extend("key", "PT30S", 4294967295))).isEqualTo("PT31S")
	}

	@Test
	fun fieldOfAnExceptionKeepsItsValue() {
		assertThat(assertThrows<Late> { till.refuse(30.seconds) }.by).isEqualTo(30.seconds)
	}

	@Test
	fun serviceProxyReturnsAValueClass() {
		WebApplicationContextRunner().withConfiguration(AutoConfigurations.of(VrAutoConfiguration::class.java))
			.withUserConfiguration(Doubler::class.java, DoublerClient::class.java)
			.run { context -> assertThat(context.getBean(RemoteDoubler::class.java).double(Cents(2))).isEqualTo(Cents(4)) }
	}

	@Test
	fun valueClassesAndPrimitivesAreKeys() {
		listOf("b" to 300L, "ab" to 2L, "a" to 1L).forEach { (name, cents) -> vr.execute(Sell(Name(name), Cents(cents))) }
		vr.read {
			assertThat(till.sales.keys()).containsExactly(Name("a"), Name("ab"), Name("b"))
			assertThat(till.sales.startingWith(Name("a")).values()).containsExactly(Cents(1), Cents(2))
			assertThat(till.byTotal.range(Cents(2), null).keys()).containsExactly(Name("ab"), Name("b"))
			assertThat(till.counts.entries().map { it.key to it.value }).containsExactly(1L to 1, 2L to 1, 300L to 1)
			assertThat(till.seats.startingWith(Name("ab"), Cents(2)).keys())
				.containsExactly(Seat(Name("ab"), Cents(2), Cents(2)))
		}
	}

	@Test
	fun valueClassIsAPartitionKey() {
		assertThat(till.visit(Name("ann"))).isEqualTo(1)
		assertThat(till.visit(Name("ann"))).isEqualTo(2)
	}

	@ParameterizedTest
	@CsvSource(
		"UnsignedKeys, do not sort by its value", "UnsignedComponents, do not sort by its value",
		"DurationKeys, do not sort by its value", "ValueClassCommands, Make that class a data class",
		"ValueClassListener, Make that class a data class", "Finder, overrides no generic function",
	)
	fun unsupportedUseFailsTheStart(bean: String, message: String) {
		WebApplicationContextRunner().withConfiguration(AutoConfigurations.of(VrAutoConfiguration::class.java))
			.withUserConfiguration(Class.forName("${javaClass.name}$$bean"))
			.run { context -> assertThat(context).failure.hasStackTraceContaining(message) }
	}

	data class Sell(val customer: Name, val price: Cents, @IdempotencyKey val key: String = "$customer $price") :
		Command<Cents>

	class FirstCustomer : Query<Name?>

	data class Identify(val text: String?) : Command<MaybeId>

	/** The JSON of the arguments of [Till.extend], and of its result. */
	@ReplicatedName("till.extend")
	data class Extend(val key: String, val timeout: String, val times: Long) : Command<String>

	open class Till(state: ReplicatedState) {

		open val sales = state.map("sales", Name::class.java, Cents::class.java)

		open val byTotal = sales.index("total", Cents::class.java) { it }

		open val counts = state.map("counts", Long::class.java, Int::class.java)

		open val seats = state.map("seats", Seat::class.java, Boolean::class.java)

		private val visits = state.partitionedMap("visits", Name::class.java, Int::class.java)

		@ReplicatedCommand
		open fun sell(sale: Sell): Cents {
			counts.merge(sale.price.value, 1, Int::plus)
			seats.put(Seat(sale.customer, sale.price, sale.price), true)
			return sales.merge(sale.customer, sale.price) { a, b -> Cents(a.value + b.value) }!!
		}

		@ReplicatedQuery
		open fun firstCustomer(query: FirstCustomer): Name? = sales.keys().findFirst().orElse(null)

		@ReplicatedCommand
		open fun identify(command: Identify) = MaybeId(command.text)

		@ReplicatedQuery("till.echo")
		open fun echo(id: MaybeId) = id

		@ReplicatedQuery("till.count")
		open fun count(ids: List<MaybeId>) = ids.size

		@ReplicatedCommand("till.extend")
		open fun extend(@IdempotencyKey key: Name, timeout: Timeout, times: UInt): Duration =
			timeout.duration + (times / UInt.MAX_VALUE).toInt().seconds

		@ReplicatedCommand("till.refuse")
		open fun refuse(by: Duration): Unit = throw Late(by)

		@ReplicatedCommand("till.visit")
		open fun visit(@PartitionKey customer: Name): Int = visits.merge(customer, 1, Int::plus)!!

	}

	class Late(val by: Duration) : RuntimeException()

	open class Doubler {
		@ReplicatedQuery("double")
		open fun double(cents: Cents) = Cents(2 * cents.value)
	}

	interface RemoteDoubler {
		@ReplicatedQuery("double")
		fun double(cents: Cents): Cents
	}

	@ImportReplicatedServices(RemoteDoubler::class)
	class DoublerClient

	class UnsignedKeys(state: ReplicatedState) {
		val map = state.map("m", UInt::class.java, String::class.java)
	}

	@JvmRecord
	data class Slot(val day: String, val number: UInt)

	class UnsignedComponents(state: ReplicatedState) {
		val map = state.map("m", Slot::class.java, String::class.java)
	}

	class DurationKeys(state: ReplicatedState) {
		val map = state.map("m", Timeout::class.java, String::class.java)
	}

	@JvmInline
	value class Cancel(val id: Long) : Command<Unit>

	open class ValueClassCommands {
		@ReplicatedCommand
		open fun cancel(command: Cancel) {
		}
	}

	interface Lookup<K> {
		@ReplicatedQuery("find")
		fun find(key: K): String
	}

	open class Finder : Lookup<Name> {
		override fun find(key: Name) = key.text
	}

	open class ValueClassListener {
		@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
		open fun on(event: Cents) {
		}
	}

}
