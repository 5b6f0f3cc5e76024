package com.example.locks;

import java.time.Duration;

import dev.viewstamped.HeldLock;
import dev.viewstamped.ReplicatedLocks;

import org.springframework.stereotype.Component;

@Component
class Exports {

	private final ReplicatedLocks locks;

	Exports(ReplicatedLocks locks) {
		this.locks = locks;
	}

	boolean runUnlessBusy(Runnable export) throws InterruptedException {
		try (HeldLock lock = this.locks.tryLock("export", Duration.ofMillis(200))) {
			if (lock == null) {
				return false;
			}
			export.run();
			return true;
		}
	}

}
