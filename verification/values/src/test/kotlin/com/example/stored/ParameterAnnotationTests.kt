package com.example.stored

import com.fasterxml.jackson.annotation.JsonProperty
import dev.viewstamped.internal.json.ValueCodec
import dev.viewstamped.internal.json.mapper.ExactJson
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test

/**
 * Tests for the annotations that Kotlin puts only on a synthetic constructor.
 */
class ParameterAnnotationTests {

	@Test
	fun annotationOfAParameterNamesAPropertyOfAValueClass() {
		val codec = ValueCodec.of<Payment>(Payment::class.java, ExactJson.mapper())
		val json = codec.encode(Payment(Cents(5)))
		assertThat(String(json)).isEqualTo("""{"amount":5}""")
		assertThat(codec.decode(json)).isEqualTo(Payment(Cents(5)))
	}

	data class Payment(@param:JsonProperty("amount") val cents: Cents)

}
