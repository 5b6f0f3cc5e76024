package dev.viewstamped.benchmark.run;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Presents the results as Markdown: a table for each lineup, and the ratios that have a
 * target.
 */
final class Report {

	private static final List<String> JGROUPS = List.of("jgroups-raft");

	private static final List<String> DURABLE_PEERS = List.of("etcd", "ratis-durable", "sofajraft-durable");

	private static final List<String> PLAIN = List.of("client");

	private static final List<String> FLOOR = List.of(CpuCost.FLOOR);

	private static final int ANY = -1;

	private static final List<Target> TARGETS = List.of(overRedis("reused-lock", 32, 1.05),
			overRedis("shared-cache", ANY, 1), overRedis("read" + ShopRows.ONE_MILLI, 1, 2.5),
			overHazelcast("read", 32, 2.5), overHazelcast("change", 32, 2.2), overHazelcast("login", 32, 2),
			overHazelcast("reused-lock", ANY, 1.1), overHazelcast("shared-lock", ANY, 1.1),
			new Target(Rollout.NAME, ShopRows.OURS, List.of(ShopRows.REFERENCE), ANY, Limit.atMost(0.6)),
			new Target(FullState.NAME, ShopRows.OURS, List.of(ShopRows.REFERENCE), ANY, Limit.atMost(3)),
			new Target("browse-1/ours", List.of(onReference("browse-1")), ANY, Limit.atMost(1.4)),
			new Target("browse-10/ours", List.of(onReference("browse-10")), ANY, Limit.atMost(1.25)),
			new Target("replicated", FLOOR, ANY, Limit.atMost(1.3)),
			new Target("record", FLOOR, ANY, Limit.atMost(1.7)), new Target("class", FLOOR, ANY, Limit.atMost(1.7)),
			new Target("client", JGROUPS, 1, Limit.atLeast(1.3)), new Target("client", JGROUPS, 64, Limit.atLeast(1.2)),
			new Target("client", JGROUPS, 256, Limit.atLeast(1)),
			new Target("client", List.of("jgroups-raft-json"), 256, Limit.atLeast(1.5)),
			new Target("client-durable", DURABLE_PEERS, 1, Limit.atLeast(2)),
			new Target("client-durable", DURABLE_PEERS, 64, Limit.atLeast(3)),
			new Target("client-durable", DURABLE_PEERS, 256, Limit.atLeast(2.5)),
			new Target("client-tls", PLAIN, ANY, Limit.atLeast(0.75)),
			new Target("client-own-port", PLAIN, ANY, Limit.atLeast(0.97)),
			new Target("client-listeners", PLAIN, ANY, Limit.atLeast(0.85)));

	private final Results results;

	Report(Results results) {
		this.results = results;
	}

	@Override
	public String toString() {
		StringBuilder page = new StringBuilder(
				this.results.description() + "\n\nFigures are medians (min..max) of the turns.\n");
		this.results.series()
			.stream()
			.map(Series::lineup)
			.distinct()
			.forEach((lineup) -> section(page, lineup,
					lineup.equals(ApiLineup.NAME) ? ApiLineup.table(this.results) : lineup(lineup)));
		section(page, "targets", targets());
		section(page, "settings", settings());
		return page.toString();
	}

	private static void section(StringBuilder page, String title, Table table) {
		if (!table.lines().isEmpty()) {
			page.append("\n## ").append(title).append("\n\n").append(table);
		}
	}

	private Table lineup(String name) {
		List<Series> all = this.results.series(name);
		Series first = all.get(0);
		boolean shops = this.results.series().contains(first.withRow(onReference(first.row().split("/")[0])));
		List<Metric> metrics = Stream.of(Metric.values())
			.filter((metric) -> !this.results.figure(first, metric).isEmpty())
			.toList();
		List<String> headings = new ArrayList<>(
				List.of("row", "clients", "over " + (shops ? ShopRows.REFERENCE : first.row())));
		metrics.forEach((metric) -> headings.add(metric.heading()));
		return new Table(headings, all.stream()
			.map((series) -> line(series, shops ? onReference(ShopRows.jobOf(series.row())) : first.row(), metrics))
			.toList());
	}

	private static String onReference(String job) {
		return job + "/" + ShopRows.REFERENCE;
	}

	private static Target overHazelcast(String job, int clients, double ratio) {
		return new Target(job + "/" + ShopRows.OURS, List.of(job + "/" + ShopRows.HAZELCAST), clients,
				Limit.atLeast(ratio));
	}

	private static Target overRedis(String job, int clients, double ratio) {
		return new Target(job + "/" + ShopRows.OURS, List.of(onReference(job)), clients, Limit.atLeast(ratio));
	}

	private List<String> line(Series series, String reference, List<Metric> metrics) {
		List<String> line = new ArrayList<>(List.of(series.row(), clients(series),
				series.row().equals(reference) ? "" : ratio(series, List.of(reference)).toString()));
		for (Metric metric : metrics) {
			Figure figure = this.results.figure(series, metric);
			line.add(metric.countsFailures() ? Long.toString(Math.round(figure.sum())) : figure.toString());
		}
		return line;
	}

	private Table targets() {
		List<List<String>> lines = new ArrayList<>();
		for (Target target : TARGETS) {
			for (Series series : this.results.series()) {
				List<String> others = target.others()
					.stream()
					.filter((other) -> this.results.series().contains(series.withRow(other)))
					.toList();
				Figure ratio = ratio(series, others);
				if (target.covers(series) && !ratio.isEmpty()) {
					lines.add(List.of(series.row(),
							((others.size() > 1) ? "the best of " : "") + String.join(", ", others), clients(series),
							ratio.toString(), target.limit().toString(),
							target.limit().holds(ratio.median()) ? "yes" : "no"));
				}
			}
		}
		return new Table(List.of("row", "over", "clients", "ratio", "target", "met"), lines);
	}

	private Table settings() {
		Rows rows = new Rows();
		return new Table(List.of("row", "settings"),
				this.results.series()
					.stream()
					.filter((series) -> CpuCost.named(series.lineup()) == null
							&& !Experiment.ALL.containsKey(series.lineup()) && !series.lineup().equals(ShopFaults.NAME))
					.map((series) -> List.of(ShopRows.systemOf(series.row()), rows.get(series.row()).settings()))
					.distinct()
					.toList());
	}

	private Figure ratio(Series series, List<String> others) {
		return this.results.ratio(series, others, switch (series.lineup()) {
			case Rollout.NAME -> Metric.SYNCHRONIZATION;
			case LightTraffic.NAME -> Metric.LOADED_MILLICORES;
			case FullState.NAME -> Metric.P999;
			default -> (CpuCost.named(series.lineup()) != null) ? Metric.COST : Metric.THROUGHPUT;
		});
	}

	private static String clients(Series series) {
		return (series.clients() > 0) ? Integer.toString(series.clients()) : "";
	}

	/**
	 * The goal for the ratio of a row to the best of other rows.
	 *
	 * @param lineup the only lineup to which it applies, or an empty string
	 */
	private record Target(String lineup, String row, List<String> others, int clients, Limit limit) {

		Target(String row, List<String> others, int clients, Limit limit) {
			this("", row, others, clients, limit);
		}

		boolean covers(Series series) {
			return (this.lineup.isEmpty() || this.lineup.equals(series.lineup())) && series.row().equals(this.row)
					&& (this.clients == ANY || this.clients == series.clients());
		}

	}

}
