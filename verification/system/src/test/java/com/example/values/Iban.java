package com.example.values;

/**
 * Stands for a class of another library, which Jackson cannot create.
 */
final class Iban {

	private final String country;

	private final String number;

	private Iban(String text, int split) {
		this.country = text.substring(0, split);
		this.number = text.substring(split);
	}

	static Iban parse(String text) {
		return new Iban(text, 2);
	}

	@Override
	public String toString() {
		return this.country + this.number;
	}

}
