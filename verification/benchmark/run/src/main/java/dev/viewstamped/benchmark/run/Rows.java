package dev.viewstamped.benchmark.run;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * All available rows, by name.
 */
final class Rows {

	private static final int KILOBYTE = 1 << 10;

	/** Ensures that the values of all clients fit in the heap. */
	private static final int MAX_CLIENTS_WITH_LARGE_VALUES = 64;

	private static final String LEASE = "--vr.reads.lease=true";

	private final Map<String, Row> rows = new LinkedHashMap<>();

	Rows() {
		limits();
		ours();
		reads("linearizable", "");
		reads("lease", "$Lease");
		reads("causal", "$Causal");
		reads("stale", "$Stale");
		ours("lease-at-primary", "OperationsKv-lease", "lease reads on the primary").reads()
			.place(Place.PRIMARY)
			.arguments(LEASE);
		ours("lease-at-backup", "OperationsKv-lease", "lease reads on a backup").reads()
			.place(Place.BACKUP)
			.arguments(LEASE);
		peers();
		locks();
		faults();
	}

	List<String> names() {
		return List.copyOf(this.rows.keySet());
	}

	Row get(String name) {
		return this.rows.get(name);
	}

	private void limits() {
		ours("floor", "EchoKv$Floor", "two WebSocket round trips in sequence, our client and Tomcat, one connection")
			.replicas(1);
		ours("floor-64k", "EchoKv$Floor", "floor with values of 64 KB").replicas(1)
			.valueBytes(64 * KILOBYTE)
			.maxClients(MAX_CLIENTS_WITH_LARGE_VALUES);
		ours("floor-link", "EchoKv$LinkFloor", "floor, bypassing Tomcat's WebSockets as replica connections do")
			.replicas(1);
		ours("echo", "EchoKv",
				"one WebSocket round trip, our client and Tomcat, one connection, a frame for each message")
			.replicas(1);
		ours("echo-link", "EchoKv$Link", "echo, bypassing Tomcat's WebSockets as replica connections do").replicas(1);
		ours("rest-empty", "EmptyRestKv", "an endpoint that does nothing, on the same servers as rest");
		ours("rest-empty-blocking", "EmptyRestKv$Blocking",
				"an endpoint that waits for an empty task on another thread");
		row("edge", "edge", "edge.EdgeServer", "edge.EdgeKv",
				"one server without replication behind jgroups-raft's edge")
			.replicas(1);
	}

	private void ours() {
		ours("client", "ClientKv", "from a process without a replica, one client for all lanes");
		ours("in-process", "OperationsKv", "called on the replicas, lanes spread over them").place(Place.REPLICAS);
		ours("rest", "RestKv",
				"over REST on all replicas, one connection per lane, with a controller that writes the response itself");
		ours("rest-future", "RestKv$Future", "rest, with a controller that returns the future of submit");
		ours("rest-blocking", "RestKv$Blocking", "rest, with a controller that waits in execute");
		ours("client-durable", "ClientKv", "client, with vr.storage.mode=durable")
			.arguments("--vr.storage.mode=durable")
			.onDisk();
		ours("in-process-durable", "OperationsKv", "in-process, with vr.storage.mode=durable").place(Place.REPLICAS)
			.arguments("--vr.storage.mode=durable")
			.onDisk();
		ours("client-5", "ClientKv", "client, in a group of five").replicas(5);
		ours("in-process-5", "OperationsKv", "in-process, in a group of five").replicas(5).place(Place.REPLICAS);
		ours("client-16", "ClientKv", "client, with values of 16 bytes").valueBytes(16);
		ours("client-1k", "ClientKv", "client, with values of 1 KB").valueBytes(KILOBYTE);
		ours("client-64k", "ClientKv", "client, with values of 64 KB").valueBytes(64 * KILOBYTE)
			.maxClients(MAX_CLIENTS_WITH_LARGE_VALUES);
		ours("client-listeners", "ClientKv", "client, with 50 event listeners at each replica, and a slow one")
			.arguments("--benchmark.listeners=50");
		ours("client-tls", "ClientKv", "client, with TLS on all connections").tls();
		ours("client-1m", "ClientKv", "client, at random over 1,000,000 keys; heaps of 2 GB").keys(1_000_000)
			.flags("-Xmx2g");
		row("order-record", "ours", "ours.BenchmarkReplica", "orders.OrderKv",
				"client, replacing one of eight lines of an order that is a record");
		row("order-class", "ours", "ours.BenchmarkReplica", "orders.OrderKv$InPlace",
				"order-record, with a mutable class that is changed in place");
	}

	private void reads(String kind, String nested) {
		ours("read-" + kind, "ClientKv" + nested, "reads as client").reads().arguments(LEASE);
		ours("in-process-read-" + kind, "OperationsKv-" + kind, "reads as in-process").reads()
			.place(Place.REPLICAS)
			.arguments(LEASE);
	}

	private void peers() {
		row("sofajraft", "sofajraft", "sofajraft.JRaftReplica", "sofajraft.JRaftKv",
				"SOFAJRaft 1.3.15.bugfix; newest 100,000 entries in memory; its RPC client, one connection");
		row("sofajraft-rocksdb", "sofajraft", "sofajraft.JRaftReplica", "sofajraft.JRaftKv",
				"SOFAJRaft 1.3.15.bugfix; RocksDB log, sync=false")
			.arguments("rocksdb");
		row("jgroups-raft", "jgroups-raft", "jgroups.RaftReplica", "edge.EdgeKv",
				"jgroups-raft 1.1.4; InMemoryLog, snapshot at 30 MB; no client of its own, so 4 plain TCP connections to the leader");
		row("aeron", "aeron", "aeron.AeronReplica", "aeron.AeronKv",
				"Aeron Cluster 1.51.0; archive without fsync; agents park up to 50 us; one session")
			.flags("--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
					"--add-opens=java.base/java.util.zip=ALL-UNNAMED");
		row("ratis", "ratis", "ratis.RatisReplica", "ratis.RatisKv",
				"Ratis 3.3.0; gRPC, log in memory; 4 ordered asynchronous clients");
		row("etcd", "etcd", "etcd.EtcdReplica", "etcd.EtcdKv",
				"the installed etcd with its defaults, which sync; jetcd 0.8.7, 4 connections to the leader")
			.needs("etcd", "etcd-server")
			.onDisk();
		row("ratis-durable", "ratis", "ratis.RatisReplica", "ratis.RatisKv",
				"Ratis 3.3.0; gRPC, segmented log that syncs; 4 ordered asynchronous clients")
			.arguments("durable")
			.onDisk();
		row("sofajraft-durable", "sofajraft", "sofajraft.JRaftReplica", "sofajraft.JRaftKv",
				"SOFAJRaft 1.3.15.bugfix; RocksDB log, sync=true; its RPC client, one connection")
			.arguments("rocksdb", "sync")
			.onDisk();
	}

	private void locks() {
		ours("locks", "OurLocks", "on the replicas, with threads spread over them; released locks are cached")
			.place(Place.REPLICAS);
		ours("locks-uncached", "OurLocks-uncached", "locks, with a new name each time").place(Place.REPLICAS);
		ours("locks-leased", "OurLocks-leased", "locks, with an explicit lease, so none is cached")
			.place(Place.REPLICAS);
		ours("locks-client", "OurLocks$Free", "from a process without a replica");
		ours("locks-client-uncached", "OurLocks$Uncached", "locks-client, with a new name each time");
		ours("lock-passed", "OurLocks$Passed", "passed between two replicas, all in the load generator's process")
			.replicas(0)
			.maxClients(1);
		ours("lock-passed-client", "OurLocks$PassedByClients", "passed between two clients").maxClients(1);
		locks("jdbc", 0, "none", "JdbcLocks",
				"Spring Integration 7.2.0 on an in-memory H2 table in the load generator's process");
		locks("redis", 1, "RedisServer", "RedisLocks",
				"Spring Integration 7.2.0 on a Redis server without persistence");
		List.of("locks-redis", "lock-passed-redis").forEach((name) -> get(name).needs("redis-server", "redis-server"));
		locks("zookeeper", 3, "ZooKeeperReplica", "CuratorLocks", "Curator 5.9.0 on ZooKeeper 3.9.3");
	}

	private void locks(String name, int servers, String server, String locks, String settings) {
		row("locks-" + name, "locks", "locks." + server, "locks." + locks + "$Free", settings).replicas(servers);
		row("lock-passed-" + name, "locks", "locks." + server, "locks." + locks + "$Passed", settings).replicas(servers)
			.maxClients(1);
	}

	private void faults() {
		ours("fault-kill", "ClientKv", "client, and the primary is killed").fault(Fault.KILL);
		ours("fault-freeze", "ClientKv", "client, and the primary gets SIGSTOP").fault(Fault.FREEZE);
		ours("fault-terminate", "ClientKv", "client, and the primary gets SIGTERM").fault(Fault.TERMINATE);
	}

	private Row ours(String name, String kv, String settings) {
		return row(name, "ours", "ours.BenchmarkReplica", "ours." + kv, settings);
	}

	private Row row(String name, String module, String replica, String kv, String settings) {
		Row row = new Row(name, module, replica, kv, settings);
		this.rows.put(name, row);
		return row;
	}

}
