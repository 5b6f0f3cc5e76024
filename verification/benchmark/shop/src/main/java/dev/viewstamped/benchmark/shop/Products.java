package dev.viewstamped.benchmark.shop;

import java.io.Serializable;
import java.math.BigDecimal;

import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves products from a cache that all instances share. A miss gives a wrong answer. */
@RestController
class Products {

	private final CacheManager caches;

	private final Catalog catalog;

	Products(CacheManager caches, Catalog catalog) {
		this.caches = caches;
		this.catalog = catalog;
	}

	@PostMapping("/api/products/{id}")
	String add(@PathVariable long id) {
		this.caches.getCache(Shop.CACHE)
			.putIfAbsent(id, new Product("product-" + id, "A description. ".repeat(20), BigDecimal.TEN));
		return "added";
	}

	@GetMapping("/api/products/{id}")
	String name(@PathVariable long id) {
		return this.catalog.find(id).name();
	}

	static class Catalog {

		@Cacheable(Shop.CACHE)
		public Product find(long id) {
			return new Product("missed", "", BigDecimal.ZERO);
		}

	}

	record Product(String name, String description, BigDecimal price) implements Serializable {
	}

}
