package com.example.handlers;

import java.util.concurrent.CompletableFuture;

import com.example.handlers.Fees.ChargeFee;
import dev.viewstamped.CommandResult;
import dev.viewstamped.VrOperations;

import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class FeeController {

	private final VrOperations vr;

	FeeController(VrOperations vr) {
		this.vr = vr;
	}

	@PostMapping("/accounts/{account}/fees")
	CompletableFuture<Long> charge(@PathVariable String account) {
		return this.vr.submit(new ChargeFee(account, 100)).thenApply(CommandResult::value);
	}

}
