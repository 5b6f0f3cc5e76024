package com.example.idempotency;

import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
class WalletController {

	private final Wallets wallets;

	WalletController(Wallets wallets) {
		this.wallets = wallets;
	}

	@PostMapping("/wallets/{wallet}/top-ups")
	long topUp(@RequestHeader("Idempotency-Key") String key, @PathVariable String wallet, @RequestParam long cents) {
		return this.wallets.topUp(key, wallet, cents);
	}

}
