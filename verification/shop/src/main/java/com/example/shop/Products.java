package com.example.shop;

import org.springframework.data.repository.CrudRepository;

/**
 * The products in the database.
 */
interface Products extends CrudRepository<Product, String> {

}
