package com.example.partitions;

import java.util.List;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
public class PointsMover {

	private final Points points;

	PointsMover(Points points) {
		this.points = points;
	}

	@Scheduled(fixedDelayString = "5s")
	void moveAll() {
		List<String> batch = this.points.unmoved();
		while (!batch.isEmpty() && this.points.move(batch)) {
			batch = this.points.unmoved();
		}
	}

}
