package dev.viewstamped.benchmark.orders;

/**
 * The status of an order.
 */
public enum Status {

	/** The order can still be changed. */
	OPEN,

	/** The order is paid. */
	PAID,

	/** The order has left the warehouse. */
	SHIPPED

}
