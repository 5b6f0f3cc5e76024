package dev.viewstamped.benchmark.shop;

import java.io.IOException;
import java.security.Principal;
import java.util.Map;

import dev.viewstamped.benchmark.Settings;
import jakarta.servlet.http.HttpSession;

import org.springframework.security.web.csrf.CsrfToken;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class ShopController {

	private static final String CART = "cart";

	private final Map<String, Locks> locks;

	private final RateLimit limit;

	private final CriticalSections sections;

	ShopController(Map<String, Locks> locks, RateLimit limit) throws IOException {
		this.locks = locks;
		this.limit = limit;
		this.sections = new CriticalSections(
				Settings.data().resolve("sections-" + (Browser.STICKY ? ProcessHandle.current().pid() : 0)));
	}

	@GetMapping("/login")
	String loginPage(CsrfToken token) {
		return token.getToken();
	}

	/** The first page after a login. */
	@GetMapping("/")
	String home(Principal user, HttpSession session, CsrfToken token) {
		session.setAttribute(CART, new Cart());
		return user.getName() + " " + token.getToken();
	}

	@GetMapping("/cart")
	String cart(Principal user, HttpSession session) {
		return user.getName() + " " + ((Cart) session.getAttribute(CART)).items();
	}

	@PostMapping("/cart")
	String addItem(Principal user, HttpSession session) {
		Cart cart = (Cart) session.getAttribute(CART);
		cart.addItem();
		session.setAttribute(CART, cart);
		return user.getName() + " " + cart.items();
	}

	@PostMapping("/api/locks/{bean}/{name}/{slot}")
	String lock(@PathVariable String bean, @PathVariable String name, @PathVariable int slot) {
		return Boolean.toString(this.locks.get(bean).whileLocked(name, () -> this.sections.pass(slot)));
	}

	@PostMapping("/api/permits/{caller}")
	String permit(@PathVariable String caller) {
		return Boolean.toString(this.limit.acquire(caller));
	}

}
