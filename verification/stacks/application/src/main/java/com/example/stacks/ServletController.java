package com.example.stacks;

import java.util.concurrent.TimeUnit;

import dev.viewstamped.VrOperations;

import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * The ledger in Spring MVC.
 */
@RestController
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
public class ServletController {

	private final VrOperations vr;

	public ServletController(VrOperations vr) {
		this.vr = vr;
	}

	@PostMapping("/ledger/{number}")
	Integer append(@PathVariable int number) {
		return this.vr.execute(new Ledger.Append(number));
	}

	@GetMapping("/ledger")
	String entries() {
		return this.vr.query(new Ledger.Entries());
	}

	@GetMapping("/hang")
	void hang() throws InterruptedException {
		System.out.println("A request hangs");
		TimeUnit.MINUTES.sleep(10);
	}

}
