package com.example.wallets

import dev.viewstamped.IdempotencyKey
import dev.viewstamped.ReplicatedCommand
import dev.viewstamped.ReplicatedState
import org.springframework.stereotype.Service

data class Wallet(val cents: Long, val note: String?)

@Service
class Wallets(state: ReplicatedState) {

	private val wallets = state.map("wallets", String::class.java, Wallet::class.java)

	@ReplicatedCommand("wallets.top-up")
	fun topUp(@IdempotencyKey key: String, id: String, cents: Long = 100, note: String? = "Top-up"): Wallet {
		val wallet = Wallet((wallets[id]?.cents ?: 0) + cents, note)
		wallets.put(id, wallet)
		return wallet
	}

}
