package com.example.brokers.guide;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.support.AmqpHeaders;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.support.JmsHeaders;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.stereotype.Component;

@Component
record Deliveries(Stock stock) {

	@KafkaListener(topics = "deliveries")
	void fromKafka(ConsumerRecord<String, String> record) {
		this.stock.receive(record.topic() + "-" + record.partition(), record.offset(), record.value());
	}

	@JmsListener(destination = "deliveries")
	void fromJms(String article, @Header(JmsHeaders.MESSAGE_ID) String id) {
		this.stock.receive(id, article);
	}

	@RabbitListener(queues = "deliveries")
	void fromRabbit(String article, @Header(AmqpHeaders.MESSAGE_ID) String id) {
		this.stock.receive(id, article);
	}

}
