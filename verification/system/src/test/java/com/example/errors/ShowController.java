package com.example.errors;

import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
class ShowController {

	private final Shows shows;

	ShowController(Shows shows) {
		this.shows = shows;
	}

	@PostMapping("/shows/{show}/bookings")
	void book(@PathVariable String show, @RequestParam int seats) {
		this.shows.book(show, seats);
	}

	@ExceptionHandler
	ProblemDetail soldOut(SoldOutException ex) {
		ProblemDetail problem = ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, ex.getMessage());
		problem.setProperty("seatsLeft", ex.getSeatsLeft());
		return problem;
	}

}
