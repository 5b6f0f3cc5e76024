package com.example.locks;

import dev.viewstamped.HeldLock;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

@Component
class StockTable {

	private final JdbcClient jdbc;

	StockTable(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	void write(String item, int amount, HeldLock lock) {
		int rows = this.jdbc
			.sql("UPDATE stock SET amount = :amount, fence = :fence WHERE item = :item AND fence <= :fence")
			.param("item", item)
			.param("amount", amount)
			.param("fence", lock.fencingToken())
			.update();
		if (rows == 0) {
			throw new IllegalStateException("Lock '" + lock.name() + "' was lost, and others have written since");
		}
	}

}
