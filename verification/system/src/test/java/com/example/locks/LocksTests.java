package com.example.locks;

import java.time.Duration;

import dev.viewstamped.HeldLock;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.test.EmbeddedVr;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.simple.JdbcClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

/**
 * Runs the examples in {@code docs/guide/locks.md}.
 */
@SpringBootTest
@EmbeddedVr
@ExtendWith(OutputCaptureExtension.class)
@TestMethodOrder(OrderAnnotation.class)
class LocksTests {

	@Autowired
	private ReplicatedLocks locks;

	@Test
	void locksOfAllKindsWork(@Autowired Invoices invoices, @Autowired Orders orders, @Autowired Report report,
			CapturedOutput output) throws InterruptedException {
		invoices.send("acme");
		orders.ship("42");
		report.print();
		report.print();
		assertThat(output).contains("This instance holds the lock, with fencing token ")
			.contains("Only one instance ships 42")
			.containsOnlyOnce("Once a night");
	}

	@Test
	void lateWriterIsRefused(@Autowired JdbcClient jdbc, @Autowired StockTable stock) throws InterruptedException {
		jdbc.sql("CREATE TABLE stock (item VARCHAR(50) PRIMARY KEY, amount INT, fence BIGINT)").update();
		jdbc.sql("INSERT INTO stock VALUES ('apple', 0, 0)").update();
		Duration lease = Duration.ofMillis(50);
		HeldLock paused = this.locks.tryLock("stock/apple", Duration.ZERO, lease);
		stock.write("apple", 1, paused);
		stock.write("apple", 2, this.locks.tryLock("stock/apple", Duration.ofSeconds(10), lease));
		assertThatIllegalStateException().isThrownBy(() -> stock.write("apple", 3, paused));
		assertThat(jdbc.sql("SELECT amount FROM stock").query(Integer.class).single()).isEqualTo(2);
	}

	@Test
	void exportIsSkippedWhileItsLockIsHeld(@Autowired Exports exports) throws InterruptedException {
		Runnable export = mock();
		HeldLock held = this.locks.lock("export");
		assertThat(exports.runUnlessBusy(export)).isFalse();
		held.close();
		Awaitility.await().until(() -> exports.runUnlessBusy(export));
		verify(export).run();
	}

	/** Runs first, or another test could capture the line. */
	@Test
	@Order(1)
	void leaderWorks(CapturedOutput output) {
		Awaitility.await().until(() -> output.getAll().contains("This instance is importing, with fencing token "));
	}

}
