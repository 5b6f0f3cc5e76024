package com.example.database;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;

@Service
class Checkout {

	private final JdbcClient database;

	private final ApplicationEventPublisher events;

	private final Sales sales;

	Checkout(JdbcClient database, ApplicationEventPublisher events, Sales sales) {
		this.database = database;
		this.events = events;
		this.sales = sales;
	}

	@Transactional
	public void order(String id) {
		this.database.sql("insert into orders (id) values (?)").param(id).update();
		this.events.publishEvent(new Ordered(id));
	}

	@TransactionalEventListener
	void afterCommit(Ordered event) {
		this.sales.count(event.id()); // a @ReplicatedCommand
	}

	record Ordered(String id) {
	}

}
