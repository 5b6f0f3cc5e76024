package com.example.shop;

import java.util.Optional;

import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * Cached access to the prices.
 */
@Service
class Prices {

	private final Products products;

	Prices(Products products) {
		this.products = products;
	}

	@Cacheable("prices")
	public Optional<Long> find(String name) {
		return this.products.findById(name).map(Product::price);
	}

	@Transactional
	@CacheEvict(cacheNames = "prices", key = "#name")
	public void set(String name, long price) {
		this.products.save(new Product(name, price));
	}

}
