package com.example.wallets

import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.withContext
import org.springframework.security.core.Authentication
import org.springframework.security.core.context.SecurityContextHolder
import org.springframework.security.core.context.SecurityContextImpl
import org.springframework.web.bind.annotation.PathVariable
import org.springframework.web.bind.annotation.PostMapping
import org.springframework.web.bind.annotation.RequestHeader
import org.springframework.web.bind.annotation.RestController

suspend fun <T> withUser(user: Authentication, block: () -> T): T = withContext(Dispatchers.IO) {
	SecurityContextHolder.setContext(SecurityContextImpl(user))
	try {
		block()
	} finally {
		SecurityContextHolder.clearContext()
	}
}

@RestController
class WalletController(private val wallets: Wallets) {

	@PostMapping("/wallets/{id}/top-ups")
	suspend fun topUp(user: Authentication, @RequestHeader("Idempotency-Key") key: String, @PathVariable id: String) =
		withUser(user) { wallets.topUp(key, id) }

}
