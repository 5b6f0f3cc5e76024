package com.example.demo;

import jakarta.servlet.http.HttpSession;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class Visits {

	private final FindByIndexNameSessionRepository<?> sessions;

	Visits(FindByIndexNameSessionRepository<?> sessions) {
		this.sessions = sessions;
	}

	@PostMapping("/visits")
	int visit(HttpSession session) {
		int visits = (session.getAttribute("visits") instanceof Integer before) ? before + 1 : 1;
		session.setAttribute("visits", visits);
		return visits;
	}

	@DeleteMapping("/users/{name}/sessions")
	void logOutEverywhere(@PathVariable String name) {
		this.sessions.findByPrincipalName(name).keySet().forEach(this.sessions::deleteById);
	}

}
