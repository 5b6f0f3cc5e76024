package com.example.reads;

import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrOperations;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
class StockController {

	private final Stock stock;

	private final VrOperations vr;

	StockController(Stock stock, VrOperations vr) {
		this.stock = stock;
		this.vr = vr;
	}

	@PutMapping("/stock/{item}")
	String set(@PathVariable String item, @RequestParam int count) {
		return this.vr.executeForResult(new SetStock(item, count)).token();
	}

	@GetMapping("/stock")
	int total(@RequestParam String after) {
		return this.stock.total(ReadOptions.causalAfter(after));
	}

}
