package com.example.shop;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;

import static org.assertj.core.api.Assertions.assertThat;

@DataJpaTest(showSql = false)
class ProductsTests {

	@Test
	void storesAProduct(@Autowired Products products) {
		products.save(new Product("tea", 350));
		assertThat(products.findAll()).extracting(Product::price).containsExactly(350L);
	}

}
