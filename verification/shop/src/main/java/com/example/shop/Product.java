package com.example.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/**
 * A product and its price in cents.
 */
@Entity
class Product {

	@Id
	private String name = "";

	private long price;

	protected Product() {
	}

	Product(String name, long price) {
		this.name = name;
		this.price = price;
	}

	long price() {
		return this.price;
	}

}
