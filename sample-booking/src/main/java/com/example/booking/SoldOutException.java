package com.example.booking;

import java.net.URI;

import org.springframework.http.HttpStatus;
import org.springframework.web.ErrorResponseException;

/**
 * Thrown when a show has fewer free seats than a customer asks for.
 */
@SuppressWarnings("serial")
class SoldOutException extends ErrorResponseException {

	private final int seatsLeft;

	SoldOutException(Show show, int seatsLeft) {
		super(HttpStatus.CONFLICT);
		this.seatsLeft = seatsLeft;
		setType(URI.create("https://booking.example.com/problems/sold-out"));
		setTitle("Sold out");
		setDetail(show.title() + " is sold out");
		getBody().setProperty("seatsLeft", seatsLeft);
	}

	int getSeatsLeft() {
		return this.seatsLeft;
	}

}
