package com.example.wallets

import dev.viewstamped.HeldLock
import dev.viewstamped.ReplicatedLocks
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.runInterruptible
import kotlinx.coroutines.withContext

suspend fun <T> ReplicatedLocks.withLock(name: String, action: suspend (HeldLock) -> T): T {
	var held: HeldLock? = null
	try {
		return action(runInterruptible(Dispatchers.IO) { lock(name).also { held = it } })
	} finally {
		withContext(NonCancellable + Dispatchers.IO) { held?.close() }
	}
}
