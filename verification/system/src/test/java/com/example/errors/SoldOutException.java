package com.example.errors;

@SuppressWarnings("serial")
class SoldOutException extends RuntimeException {

	private final int seatsLeft;

	SoldOutException(String show, int seatsLeft) {
		super(show + " is sold out");
		this.seatsLeft = seatsLeft;
	}

	int getSeatsLeft() {
		return this.seatsLeft;
	}

}
