package com.example.brokers.guide;

import java.util.function.Consumer;

import dev.viewstamped.ReplicatedCommand;

import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

/**
 * A worker with the code of the guide, and with Spring Boot's defaults for all brokers.
 */
@SpringBootApplication
public class WorkerApplication {

	public static void main(String[] args) {
		SpringApplication.run(WorkerApplication.class, args);
	}

	@Bean
	Consumer<String> kafkaStream(Stock stock) {
		return (article) -> stock.receive("stream-" + article, "stream-" + article);
	}

	@Bean
	Consumer<String> rabbitStream(Stock stock) {
		return (article) -> stock.receive("stream-" + article, "stream-" + article);
	}

	/**
	 * The command that the next release adds.
	 */
	@Component
	@Profile("next")
	static class Returns {

		private final Warehouse warehouse;

		Returns(Warehouse warehouse) {
			this.warehouse = warehouse;
		}

		@ReplicatedCommand("returns.accept")
		public void accept(String article) {
			this.warehouse.add(article);
		}

	}

	/**
	 * The listeners that the next release adds, which do not recognize a duplicate.
	 */
	@Component
	@Profile("next")
	record ReturnListeners(Returns returns) {

		@KafkaListener(topics = "returns", groupId = "returns")
		@JmsListener(destination = "returns")
		@RabbitListener(queues = "returns")
		void on(String article) {
			this.returns.accept(article);
		}

	}

}
