package com.example.partitions;

@SuppressWarnings("serial")
class InsufficientFundsException extends RuntimeException {

	InsufficientFundsException(String account) {
		super("The account " + account + " has insufficient funds");
	}

}
