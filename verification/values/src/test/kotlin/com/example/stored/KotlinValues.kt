package com.example.stored

import com.fasterxml.jackson.annotation.JsonAlias
import com.fasterxml.jackson.annotation.JsonFormat
import com.fasterxml.jackson.annotation.JsonProperty
import com.fasterxml.jackson.annotation.JsonUnwrapped
import java.time.LocalDate
import kotlin.time.Duration
import kotlin.time.Duration.Companion.days
import kotlin.time.Duration.Companion.milliseconds
import kotlin.time.Duration.Companion.nanoseconds
import kotlin.time.Duration.Companion.seconds
import kotlin.time.Instant
import kotlin.uuid.Uuid

@JvmInline
value class Cents(val value: Long) {
	init {
		require(value >= 0) { "negative cents" }
	}
}

@JvmInline
value class Name(val text: String)

@JvmInline
value class MaybeId(val text: String?)

@JvmInline
value class Price(val cents: Cents)

@JvmInline
value class Timeout(val duration: Duration)

@JvmInline
value class Day(val date: LocalDate)

@JvmInline
value class Reference<T>(val id: Long)

@JvmInline
value class Box<T>(val content: T)

@JvmInline
value class Tags(private val tags: List<String>) : List<String> by tags

@JvmInline
value class Home(val address: Address)

@JvmInline
value class Scores(val byName: Map<String, Address>)

@JvmInline
value class Current(val state: State)

@JvmInline
value class Outline(val children: List<Outline>)

@JvmInline
value class Items<T>(val all: List<T>)

@JvmInline
value class Depot(@get:JsonProperty("site") val address: Address)

data class Parcel(val grams: Int, @JsonUnwrapped val home: Home)

data class Page<T>(val items: Items<T>, val reference: Reference<T>)

data class Address(val street: String? = null, val number: Int = 0)

sealed interface State {
	data object Open : State

	data class Paid(val cents: Cents) : State

	@JvmInline
	value class Refunded(val cents: Long) : State
}

/** Kotlin compiles each of these properties to its underlying type. */
data class Unboxed(
	val cents: Cents = Cents(5),
	val name: Name = Name("a"),
	val nullableName: Name? = null,
	val maybeId: MaybeId = MaybeId(null),
	val price: Price = Price(Cents(5)),
	val timeout: Timeout = Timeout(30.seconds),
	@JsonFormat(pattern = "dd.MM.yyyy") val day: Day = Day(LocalDate.of(2020, 1, 2)),
	val reference: Reference<Address> = Reference(7),
	val box: Box<Address> = Box(Address("a")),
	val tags: Tags = Tags(listOf("a")),
	val home: Home = Home(Address("a")),
	val current: Current = Current(State.Open),
	val duration: Duration = 30.seconds,
	private val uByte: UByte = UByte.MAX_VALUE,
	var uInt: UInt = UInt.MAX_VALUE,
	@get:JvmName("getTotal") val total: ULong = ULong.MAX_VALUE,
)

/** The nullable variants, which Kotlin compiles to the value classes. */
data class Boxed(
	val cents: Cents? = Cents(5),
	val maybeId: MaybeId? = MaybeId("a"),
	@JsonFormat(pattern = "dd.MM.yyyy") val days: List<Day> = listOf(Day(LocalDate.of(2020, 1, 2))),
	val duration: Duration? = 30.seconds,
	val uInt: UInt? = UInt.MAX_VALUE,
)

data class Annotated(@JsonProperty("amount") val cents: Cents, @JsonAlias("mail") val email: String?)

data class Formatted(@JsonFormat(pattern = "dd.MM.yyyy") val date: LocalDate = LocalDate.of(2020, 1, 2))

class Body {
	var isOpen = true
	var timeout = 30.seconds
	val tags = mutableListOf("a")

	override fun toString() = "$isOpen $timeout $tags"
}

@JvmRecord
data class Seat(val venue: Name, val row: Cents, val price: Cents?)

/**
 * One value of each kind that a Kotlin application can store. The reference file pins the
 * JSON of each field under its name, so add fields, but never change one. The properties
 * are nullable so that Java's reflection shows their types.
 */
class KotlinValues {
	val dataClass = Address("a", 1)
	val body = Body()
	val unit = Unit
	val dataObject: State = State.Open
	val sealedDataClass: State = State.Paid(Cents(5))
	val sealedValueClass: State = State.Refunded(5)
	val valueClass: Cents? = Cents(5)
	val nestedValueClass: Price? = Price(Cents(5))
	val valueClassOfDuration: Timeout? = Timeout(30.seconds)
	val genericValueClasses = listOf(Box(Cents(5)))
	val valueClassesOfObjects = listOf(Home(Address("a")))
	val valueClassesOfMaps = listOf(Scores(mapOf("a" to Address("b"))))
	val valueClassesOfSealed = listOf(Current(State.Paid(Cents(5))))
	val valueClassesAsLists = listOf(Tags(listOf("a")))
	val recursiveValueClasses = listOf(Outline(listOf(Outline(emptyList()))))
	val valueClassKeys = mapOf(Name("a") to Cents(5))
	val nestedValueClassKeys = mapOf(Price(Cents(5)) to 1)
	val renamedValueClasses = listOf(Depot(Address("a")))
	val unwrappedValueClass = Parcel(1, Home(Address("a")))
	val genericOwner = Page(Items(listOf(Address("a"))), Reference(7))
	val keyNamedLikeTheProperty = listOf(Scores(mapOf("byName" to Address("b"))))
	val unboxed = Unboxed()
	val boxed = Boxed()
	val annotated = Annotated(Cents(5), "a")
	val formatted = Formatted()
	val jvmRecord = Seat(Name("a"), Cents(1), Cents(2))
	val kotlinDurations = listOf(Duration.ZERO, 1500.milliseconds, (-500).milliseconds, 1.nanoseconds, 100_000.days)
	val infiniteDurations = listOf(Duration.INFINITE, -Duration.INFINITE)
	val kotlinDurationKeys = mapOf(30.seconds to 1)
	val kotlinInstant = Instant.fromEpochMilliseconds(1500)
	val kotlinUuid = Uuid.fromLongs(1, 2)
	val kotlinUuidKeys = mapOf(Uuid.fromLongs(1, 2) to 1)
	val uByte: UByte? = UByte.MAX_VALUE
	val uShort: UShort? = UShort.MAX_VALUE
	val uInt: UInt? = UInt.MAX_VALUE
	val uLong: ULong? = ULong.MAX_VALUE
	val unsignedKeys = mapOf(UInt.MAX_VALUE to 1)
	val pair = "a" to 1L
	val triple = Triple(1, Cents(5), listOf("a" to Address("b")))
	val emptyKotlinList = emptyList<String>()
	val builtMap = buildMap { put("a", setOf(1)) }
}

/** Keys whose classes Java code cannot create. */
object KotlinKeys {
	val all: Map<String, Any> = linkedMapOf(
		"valueClassOfLong" to Cents(5),
		"valueClassOfString" to Name("a"),
		"nestedValueClass" to Price(Cents(5)),
		"jvmRecord" to Seat(Name("a"), Cents(1), Cents(2)),
	)
}
