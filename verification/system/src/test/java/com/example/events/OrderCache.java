package com.example.events;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import dev.viewstamped.EventsMissed;
import dev.viewstamped.MapChange;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.VrOperations;

import org.springframework.stereotype.Component;

@Component
class OrderCache {

	private final VrOperations vr;

	final Map<String, String> customers = new ConcurrentHashMap<>();

	OrderCache(VrOperations vr) {
		this.vr = vr;
	}

	@ReplicatedEventListener(map = "orders", delivery = Delivery.EVERY_INSTANCE)
	void changed(MapChange<String, String> change) {
		if (change.after() != null) {
			this.customers.put(change.key(), change.after());
		}
		else {
			this.customers.remove(change.key());
		}
	}

	@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
	void missed(EventsMissed missed) {
		Map<String, String> all = this.vr.query(new AllOrders());
		this.customers.keySet().retainAll(all.keySet());
		this.customers.putAll(all);
	}

}
