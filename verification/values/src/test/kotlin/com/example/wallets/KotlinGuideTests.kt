package com.example.wallets

import dev.viewstamped.Command
import dev.viewstamped.CommandFailedException
import dev.viewstamped.HeldLock
import dev.viewstamped.IdempotencyKey
import dev.viewstamped.IdempotencyKeyReusedException
import dev.viewstamped.ReplicatedLocks
import dev.viewstamped.ReplicatedName
import dev.viewstamped.VrOperations
import dev.viewstamped.test.VrTest
import java.time.Duration
import java.util.concurrent.CompletableFuture
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.ExperimentalCoroutinesApi
import kotlinx.coroutines.TimeoutCancellationException
import kotlinx.coroutines.async
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.runInterruptible
import kotlinx.coroutines.test.TestCoroutineScheduler
import kotlinx.coroutines.test.UnconfinedTestDispatcher
import kotlinx.coroutines.withContext
import kotlinx.coroutines.withTimeout
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Nested
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.EnumSource
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.security.authentication.AuthenticationManager
import org.springframework.security.authentication.ReactiveAuthenticationManager
import org.springframework.security.authentication.TestingAuthenticationToken
import org.springframework.security.core.Authentication
import org.springframework.security.core.context.SecurityContext
import org.springframework.security.core.context.SecurityContextHolder
import org.springframework.security.web.authentication.www.BasicAuthenticationFilter
import org.springframework.security.web.context.RequestAttributeSecurityContextRepository
import org.springframework.security.web.context.SecurityContextHolderFilter
import org.springframework.security.web.server.authentication.AuthenticationWebFilter
import org.springframework.security.web.server.context.SecurityContextServerWebExchangeWebFilter
import org.springframework.security.web.servletapi.SecurityContextHolderAwareRequestFilter
import org.springframework.test.web.reactive.server.WebTestClient
import org.springframework.test.web.reactive.server.expectBody
import org.springframework.test.web.servlet.client.MockMvcWebTestClient
import org.springframework.web.bind.annotation.PathVariable
import org.springframework.web.bind.annotation.PostMapping
import org.springframework.web.bind.annotation.RequestHeader
import org.springframework.web.bind.annotation.RestController
import reactor.core.publisher.Mono

private val PATIENCE = Duration.ofMinutes(1)

private fun user(name: String): Authentication = TestingAuthenticationToken(name, "", "ROLE_USER")

/**
 * Tests the listings and statements of `docs/guide/values.md`.
 */
@VrTest(Wallets::class)
class KotlinGuideTests @Autowired constructor(
	private val wallets: Wallets,
	private val vr: VrOperations,
	private val locks: ReplicatedLocks,
) {

	@Nested
	inner class Users {

		@ParameterizedTest
		@EnumSource
		fun recipeGivesEachUserAResult(stack: WebStack) {
			val client = stack.clientOf(WalletController(wallets))
			assertThat(listOf("ann", "bob", "ann").map { topUp(client, it) }).containsExactly(100, 200, 100)
		}

		@ParameterizedTest
		@EnumSource
		fun withoutTheRecipeUsersShareOneResult(stack: WebStack) {
			val client = stack.clientOf(ControllerWithoutUser(wallets))
			assertThat(listOf("ann", "bob").map { topUp(client, it) }).containsExactly(100, 100)
		}

		@ParameterizedTest
		@EnumSource
		fun recipeKeepsTheUserAfterASuspension(stack: WebStack) {
			val client = stack.clientOf(ControllerThatSuspendsFirst(WalletController(wallets)))
			assertThat(listOf("ann", "bob", "ann").map { topUp(client, it) }).containsExactly(100, 200, 100)
		}

		/**
		 * Inside [Dispatchers.IO], the recipe does not change threads, so the test can inspect the pooled thread.
		 */
		@Test
		fun pooledThreadForgetsTheUserEvenAfterAFailure(): Unit = runBlocking(Dispatchers.IO) {
			val thread = Thread.currentThread()
			assertThat(withUser(user("ann")) { Thread.currentThread() }).isSameAs(thread)
			assertThat(SecurityContextHolder.getContext()).extracting(SecurityContext::getAuthentication).isNull()
			assertThrows<IllegalStateException> { withUser(user("ann")) { error("Failed") } }
			assertThat(Thread.currentThread()).isSameAs(thread)
			assertThat(SecurityContextHolder.getContext()).extracting(SecurityContext::getAuthentication).isNull()
		}

		private fun topUp(client: WebTestClient, user: String): Long = client.post()
			.uri("/wallets/shared/top-ups")
			.header("Idempotency-Key", "1")
			.headers { it.setBasicAuth(user, "password") }
			.exchange()
			.expectStatus().isOk()
			.expectBody<Wallet>()
			.returnResult().responseBody!!.cents

	}

	@Nested
	inner class DefaultArguments {

		@Test
		fun callerSendsTheDefaults() {
			assertThat(wallets.topUp("1", "ann")).isEqualTo(Wallet(100, "Top-up"))
			assertThat(wallets.topUp("1", "ann", 100, "Top-up")).`as`("A replay").isEqualTo(Wallet(100, "Top-up"))
		}

		@Test
		fun missingNullableArgumentIsNullAndNotTheDefault() {
			assertThat(vr.execute(TopUpWithoutNote("1", "ann", 5))).isEqualTo(Wallet(5, null))
		}

		@Test
		fun missingNonNullArgumentFailsDespiteItsDefault() {
			assertThat(assertThrows<CommandFailedException> { vr.execute(TopUpWithoutCents("1", "ann")) })
				.hasMessageContaining("The argument 'cents' is missing")
		}

		@Test
		fun retryByANewCallerMatchesOnlyWithNull() {
			vr.execute(TopUpWithoutNote("1", "ann", 5))
			assertThrows<IdempotencyKeyReusedException> { wallets.topUp("1", "ann", 5) }
			assertThat(wallets.topUp("1", "ann", 5, null)).isEqualTo(Wallet(5, null))
		}

	}

	@Nested
	@OptIn(ExperimentalCoroutinesApi::class)
	inner class Timeouts {

		/** Virtual time, in which a timeout expires only when the test calls [expire]. */
		private val time = TestCoroutineScheduler()

		private val granted = CompletableFuture<HeldLock>()

		private val expiringAtTheGrant = object : ReplicatedLocks by locks {

			override fun lock(name: String) = locks.lock(name).also {
				granted.complete(it)
				expire()
			}

		}

		@Test
		fun recipeHoldsTheLockDuringTheAction() {
			val lock = runBlocking { locks.withLock("report") { it.also { assertThat(it.isHeld).isTrue() } } }
			assertThat(lock.isHeld).isFalse()
		}

		@Test
		fun withoutTheRecipeATimeoutAtTheGrantLeaksTheLock() {
			assertTimesOut { runInterruptible(Dispatchers.IO) { expiringAtTheGrant.lock("report") }.use { } }
			granted.join().use { assertThat(it.isHeld).isTrue() }
		}

		@Test
		fun timeoutAtTheGrantReleasesTheLock() {
			assertTimesOut { expiringAtTheGrant.withLock("report") { error("The action must not run") } }
			assertThat(granted.join().isHeld).isFalse()
			assertAvailable()
		}

		@Test
		fun timeoutDuringTheActionReleasesTheLock() {
			assertTimesOut {
				locks.withLock("report") {
					expire()
					awaitCancellation()
				}
			}
			assertAvailable()
		}

		@Test
		fun timeoutEndsTheWaitForAnotherHolder() {
			val expiringDuringTheWait = object : ReplicatedLocks by locks {

				override fun lock(name: String): HeldLock {
					CompletableFuture.runAsync(::expire)
					return locks.lock(name)
				}

			}
			locks.lock("report").use {
				assertTimesOut { expiringDuringTheWait.withLock("report") { error("The action must not run") } }
			}
			assertAvailable()
		}

		private fun expire() = time.advanceUntilIdle()

		private fun assertTimesOut(block: suspend () -> Unit) {
			val result = CoroutineScope(UnconfinedTestDispatcher(time)).async { withTimeout(1000) { block() } }
			assertThrows<TimeoutCancellationException> { runBlocking { result.await() } }
		}

		private fun assertAvailable() {
			locks.tryLock("report", PATIENCE).use { assertThat(it).isNotNull() }
		}

	}

	/**
	 * Serves a controller behind Spring Security's filters, which accept any password.
	 */
	enum class WebStack(private val server: (Any) -> WebTestClient.Builder) {

		MVC({ controller ->
			MockMvcWebTestClient.bindToController(controller)
				.filters<MockMvcWebTestClient.ControllerSpec>(
					SecurityContextHolderFilter(RequestAttributeSecurityContextRepository()),
					BasicAuthenticationFilter(AuthenticationManager { user(it.name) }),
					SecurityContextHolderAwareRequestFilter().apply { afterPropertiesSet() },
				)
				.configureClient()
		}),

		WEBFLUX({ controller ->
			WebTestClient.bindToController(controller)
				.webFilter<WebTestClient.ControllerSpec>(
					AuthenticationWebFilter(ReactiveAuthenticationManager { Mono.just(user(it.name)) }),
					SecurityContextServerWebExchangeWebFilter(),
				)
				.configureClient()
		});

		fun clientOf(controller: Any): WebTestClient = server(controller).responseTimeout(PATIENCE).build()

	}

	@RestController
	class ControllerWithoutUser(private val wallets: Wallets) {

		@PostMapping("/wallets/{id}/top-ups")
		suspend fun topUp(@RequestHeader("Idempotency-Key") key: String, @PathVariable id: String) =
			withContext(Dispatchers.IO) { wallets.topUp(key, id) }

	}

	@RestController
	class ControllerThatSuspendsFirst(private val next: WalletController) {

		@PostMapping("/wallets/{id}/top-ups")
		suspend fun topUp(user: Authentication, @RequestHeader("Idempotency-Key") key: String, @PathVariable id: String) =
			withContext(Dispatchers.Default) { next.topUp(user, key, id) }

	}

	/** What a release sends whose handler has no parameter `note` yet. */
	@JvmRecord
	@ReplicatedName("wallets.top-up")
	data class TopUpWithoutNote(@IdempotencyKey val key: String, val id: String, val cents: Long) : Command<Wallet>

	/** What a release sends whose handler has no parameter `cents` yet. */
	@JvmRecord
	@ReplicatedName("wallets.top-up")
	data class TopUpWithoutCents(@IdempotencyKey val key: String, val id: String) : Command<Wallet>

}
