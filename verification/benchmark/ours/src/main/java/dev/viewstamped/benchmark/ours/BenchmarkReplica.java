package dev.viewstamped.benchmark.ours;

import java.io.IOException;

import dev.viewstamped.benchmark.orders.OrderBook;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Import;

/**
 * A replica of this library.
 */
@SpringBootApplication
@Import(OrderBook.class)
public class BenchmarkReplica {

	/**
	 * Start a replica.
	 * @param args the member ID, followed by Spring Boot command-line properties
	 * @throws IOException if the benchmark's instructions cannot be read
	 */
	public static void main(String[] args) throws IOException {
		GroupMember.run(BenchmarkReplica.class, args);
	}

}
