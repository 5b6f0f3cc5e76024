package com.example.brokers.guide;

import java.util.concurrent.TimeUnit;

import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import org.springframework.amqp.rabbit.connection.CorrelationData;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;
import org.springframework.util.Assert;

@Component
record Announcements(KafkaTemplate<String, String> kafka, RabbitTemplate rabbit) {

	@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "stock.kafka")
	void toKafka(Received event) throws Exception {
		this.kafka.send("received", event.article(), event.article()).get(10, TimeUnit.SECONDS);
	}

	@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "stock.rabbit")
	void toRabbit(Received event) throws Exception {
		CorrelationData sent = new CorrelationData();
		this.rabbit.convertAndSend("", "received", event.article(), sent);
		Assert.state(sent.getFuture().get(10, TimeUnit.SECONDS).ack() && sent.getReturned() == null, "Not queued");
	}

}
