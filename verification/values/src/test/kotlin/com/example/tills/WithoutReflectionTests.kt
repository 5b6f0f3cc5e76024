package com.example.tills

import com.example.stored.Cents
import com.example.stored.Name
import com.example.stored.Timeout
import dev.viewstamped.Command
import dev.viewstamped.Launcher
import dev.viewstamped.ReplicatedCommand
import dev.viewstamped.ReplicatedState
import dev.viewstamped.VrOperations
import dev.viewstamped.autoconfigure.VrAutoConfiguration
import java.io.File
import java.nio.file.Path
import java.time.Duration
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.io.TempDir
import org.springframework.boot.autoconfigure.AutoConfigurations
import org.springframework.boot.test.context.runner.WebApplicationContextRunner

/**
 * Tests an application without `kotlin-reflect`, in a JVM of its own.
 */
class WithoutReflectionTests {

	@Test
	fun ownValueClassesWorkAndThoseOfKotlinAreRefused(@TempDir directory: Path) {
		val classPath = System.getProperty("java.class.path").split(File.pathSeparator).filter { "kotlin-reflect" !in it }
		val process = Launcher.java("-cp", classPath.joinToString(File.pathSeparator), javaClass.name)
			.start(directory.resolve("log"))
		assertThat(process.awaitExit(Duration.ofMinutes(2))).describedAs(process.readLog()).isZero()
	}

	data class Sale(val price: Cents, val tip: Cents?) : Command<Cents>

	data class Offer(val timeout: Timeout)

	open class Sales(state: ReplicatedState) {

		private val sales = state.map("sales", Name::class.java, Sale::class.java)

		@ReplicatedCommand
		open fun sell(sale: Sale): Cents = sale.price.also { sales.put(Name("a"), sale) }

	}

	class Offers(state: ReplicatedState) {
		val offers = state.map("offers", Long::class.java, Offer::class.java)
	}

	companion object {

		@JvmStatic
		fun main(arguments: Array<String>) {
			val runner = WebApplicationContextRunner().withConfiguration(AutoConfigurations.of(VrAutoConfiguration::class.java))
			runner.withUserConfiguration(Sales::class.java).run { context ->
				assertThat(context.getBean(VrOperations::class.java).execute(Sale(Cents(5), Cents(1)))).isEqualTo(Cents(5))
			}
			runner.withUserConfiguration(Offers::class.java).run { context ->
				assertThat(context).failure.hasStackTraceContaining("Add the dependency org.jetbrains.kotlin:kotlin-reflect")
			}
		}

	}

}
