package dev.viewstamped.benchmark.run;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a run measures, as selected by {@code bench.rows}.
 */
final class Plan {

	static final String JOBS = "jobs";

	static final String JOBS_APART = JOBS + ShopRows.ONE_MILLI;

	static final String MEMORY = "memory";

	static final String FEATURES = "features";

	static final String VALUES = "values";

	static final String DURABLE = "durable";

	/** More clusters than this might not fit in memory. */
	private static final int MAX_CLUSTERS = 4;

	private final Rows rows = new Rows();

	private final List<Lineup> lineups = new ArrayList<>();

	private final List<Row> faults = new ArrayList<>();

	private boolean idleCost;

	private final Set<CpuCost> costs = EnumSet.noneOf(CpuCost.class);

	private final Map<String, Experiment> experiments = new LinkedHashMap<>();

	Plan(Options options) {
		Map<String, Lineup> standard = standardLineups(options.clients());
		List<Row> selected = new ArrayList<>();
		for (String name : options.rows().equals(List.of("all")) ? all() : options.rows()) {
			Row row = this.rows.get(name);
			if (row != null) {
				((row.fault() != Fault.NONE) ? this.faults : selected).add(row);
			}
			else if (standard.containsKey(name)) {
				this.lineups.add(standard.get(name));
				if (name.equals(JOBS)) {
					this.lineups.add(jobsApart());
					this.costs.add(CpuCost.CACHE_HIT);
				}
			}
			else if (name.equals(IdleCost.NAME)) {
				this.idleCost = ThreadCounter.isAvailable();
			}
			else if (CpuCost.named(name) != null) {
				this.costs.add(CpuCost.named(name));
			}
			else if (Experiment.ALL.containsKey(name)) {
				this.experiments.put(name, Experiment.ALL.get(name));
			}
			else {
				throw new IllegalArgumentException(
						"There is no row '%s'. 'bench.rows' may list the lineups %s and the rows %s, or be 'all'"
							.formatted(name, standard.keySet(), all()));
			}
		}
		lineUp(selected, options.clients());
	}

	private List<String> all() {
		return Stream
			.concat(this.rows.names().stream(),
					Stream.of(IdleCost.NAME, CpuCost.ORDER.lineup(), CpuCost.CACHE_HIT.lineup(), Overload.NAME,
							Rollout.NAME, LightTraffic.NAME, FullState.NAME, ApiLineup.NAME))
			.toList();
	}

	private Map<String, Lineup> standardLineups(List<Integer> clients) {
		List<Integer> listening = List.of(6, 64);
		List<Integer> both = Stream.concat(clients.stream(), listening.stream()).distinct().toList();
		Map<String, Lineup> standard = new LinkedHashMap<>();
		Stream
			.of(jobs(), jobsApart(), jobsOnDisk(ShopRows.DISK), jobsOnDisk(ShopRows.NETWORK_DISK),
					lineup(MEMORY, clients, "client", "jgroups-raft", "jgroups-raft-json", "sofajraft"),
					lineup(FEATURES, both, "client").with(this.rows.get("client-tls"), clients)
						.with(this.rows.get("client-listeners"), listening),
					lineup(VALUES, List.of(64), "client", "order-record", "order-class", "client-1m"),
					lineup(DURABLE, clients, "client-durable", "etcd", "ratis-durable", "sofajraft-durable"))
			.forEach((lineup) -> standard.put(lineup.name(), lineup));
		return standard;
	}

	private Lineup jobs() {
		Lineup lineup = new Lineup(JOBS);
		for (Row row : ShopRows.all()) {
			lineup.with(row, ShopRows.systemOf(row.name()).equals(ShopRows.FLOOR) ? List.of(32) : List.of(1, 32));
		}
		return lineup;
	}

	private Lineup jobsApart() {
		Lineup lineup = new Lineup(JOBS_APART);
		ShopRows.apart().forEach((row) -> lineup.with(row, List.of(1, 32)));
		return lineup;
	}

	private Lineup jobsOnDisk(String suffix) {
		Lineup lineup = new Lineup(JOBS + suffix);
		ShopRows.onDisk(suffix).forEach((row) -> lineup.with(row, List.of(1, 32)));
		return lineup;
	}

	private Lineup lineup(String name, List<Integer> clients, String... names) {
		Lineup lineup = new Lineup(name);
		Stream.of(names).forEach((row) -> lineup.with(this.rows.get(row), clients));
		return lineup;
	}

	/**
	 * Put rows into as few lineups as possible, each of which starts with the first row.
	 */
	private void lineUp(List<Row> selected, List<Integer> clients) {
		Lineup lineup = null;
		int number = 0;
		for (Row row : selected) {
			if (lineup == null || Stream.concat(lineup.rows().stream(), Stream.of(row))
				.map(Row::setup)
				.distinct()
				.count() > MAX_CLUSTERS) {
				lineup = new Lineup("selected-" + ++number).with(selected.get(0), clients);
				this.lineups.add(lineup);
			}
			lineup.with(row, clients);
		}
	}

	List<Lineup> lineups() {
		return this.lineups;
	}

	/**
	 * Return the rows that inject a fault, which need fresh processes for each
	 * measurement.
	 */
	List<Row> faults() {
		return this.faults;
	}

	boolean hasIdleCost() {
		return this.idleCost;
	}

	Map<String, Experiment> experiments() {
		return this.experiments;
	}

	Set<CpuCost> costs() {
		return this.costs;
	}

	/**
	 * Verify that the programs that the rows need are installed.
	 */
	void checkInstalled() {
		this.lineups.forEach((lineup) -> lineup.rows().forEach(Row::checkInstalled));
	}

}
