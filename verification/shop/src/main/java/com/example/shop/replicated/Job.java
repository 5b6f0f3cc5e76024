package com.example.shop.replicated;

import java.util.List;

import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * A job under ShedLock that records each of its runs in the database.
 */
@Component
class Job {

	private final JdbcClient database;

	Job(JdbcClient database) {
		this.database = database;
	}

	@SchedulerLock(name = "job", lockAtLeastFor = "4s")
	public void run(long tick) {
		this.database.sql("insert into job_run (tick) values (?)").param(tick).update();
	}

	public List<Long> ticks() {
		return this.database.sql("select tick from job_run order by tick").query(Long.class).list();
	}

}
