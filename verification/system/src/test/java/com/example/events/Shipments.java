package com.example.events;

import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.stereotype.Component;

@Component
class Shipments {

	private static final Logger logger = LoggerFactory.getLogger(Shipments.class);

	@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "parcels.track", orderingKey = "parcel")
	void track(ParcelEvent event) {
		switch (event) {
			case Sent sent -> logger.info("Track {}", sent.parcel());
			case Recalled recalled -> logger.info("Stop tracking {}", recalled.parcel());
		}
	}

	sealed interface ParcelEvent {

		String parcel();

	}

	record Sent(String parcel) implements ParcelEvent {

	}

	record Recalled(String parcel) implements ParcelEvent {

	}

}
