package dev.viewstamped.benchmark.ours;

import java.io.IOException;

import dev.viewstamped.VrOperations;
import dev.viewstamped.benchmark.FreeLocks;
import dev.viewstamped.benchmark.LoadAgent;
import dev.viewstamped.benchmark.orders.OrderBook;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;

/**
 * A replica that can also generate load in its own process on request.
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
		ConfigurableApplicationContext application = GroupMember.start(BenchmarkReplica.class, args);
		VrOperations operations = application.getBean(VrOperations.class);
		new LoadAgent((name, lanes) -> switch (name.substring(name.lastIndexOf('.') + 1)) {
			case "OurLocks" -> new FreeLocks(OurLocks.of(application, true));
			case "OurLocks-uncached" -> new FreeLocks(OurLocks.withNewNames(OurLocks.of(application, true)));
			case "OurLocks-leased" -> new FreeLocks(OurLocks.of(application, false));
			default -> new OperationsKv(operations, OperationsKv.consistency(name));
		}, () -> GroupMember.role(application)).run();
	}

}
