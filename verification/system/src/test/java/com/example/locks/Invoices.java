package com.example.locks;

import dev.viewstamped.HeldLock;
import dev.viewstamped.ReplicatedLocks;
import org.springframework.stereotype.Component;

@Component
class Invoices {

	private final ReplicatedLocks locks;

	Invoices(ReplicatedLocks locks) {
		this.locks = locks;
	}

	void send(String customer) throws InterruptedException {
		try (HeldLock lock = this.locks.lock("invoices/" + customer)) {
			System.out.println("This instance holds the lock, with fencing token " + lock.fencingToken());
		}
	}

}
