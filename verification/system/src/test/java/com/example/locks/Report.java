package com.example.locks;

import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

@Configuration
@EnableScheduling
@EnableSchedulerLock(defaultLockAtMostFor = "10m")
class Report {

	@Scheduled(cron = "0 0 3 * * *", zone = "UTC")
	@SchedulerLock(name = "report", lockAtLeastFor = "1m")
	void print() {
		System.out.println("Once a night, on one instance");
	}

}
