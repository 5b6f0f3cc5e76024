package com.example.locks;

import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.stereotype.Component;

@Component
class Orders {

	private final LockRegistry<DistributedLock> locks;

	Orders(LockRegistry<DistributedLock> locks) {
		this.locks = locks;
	}

	void ship(String order) throws InterruptedException {
		this.locks.executeLocked("orders/" + order, () -> System.out.println("Only one instance ships " + order));
	}

}
