package dev.viewstamped.benchmark.run;

/**
 * Identifies the measurements of one row with one number of clients.
 *
 * @param lineup the name of the lineup in which the row took its turns
 * @param row the name of the row
 * @param clients the number of clients, or 0 if the row has none
 */
record Series(String lineup, String row, int clients) {

	Series withRow(String other) {
		return new Series(this.lineup, other, this.clients);
	}

}
