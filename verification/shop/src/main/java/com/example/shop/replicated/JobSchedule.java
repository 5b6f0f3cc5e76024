package com.example.shop.replicated;

import org.springframework.context.annotation.Configuration;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;

import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Triggers the job on every instance. It numbers the tick before it asks for the lock,
 * which can take until the next one.
 */
@Configuration(proxyBeanMethods = false)
@EnableScheduling
@EnableSchedulerLock(defaultLockAtMostFor = "20s")
class JobSchedule {

	private final Job job;

	JobSchedule(Job job) {
		this.job = job;
	}

	@Scheduled(cron = "*/5 * * * * *")
	void tick() {
		this.job.run(Math.round(System.currentTimeMillis() / 5000.0));
	}

}
