package dev.viewstamped.benchmark.compared;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.util.UUID;

import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.GroupMonitor;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.benchmark.Kv;
import dev.viewstamped.benchmark.compared.Entries.CountEntries;
import dev.viewstamped.benchmark.compared.Entries.PutEntries;
import dev.viewstamped.benchmark.ours.Get;
import dev.viewstamped.benchmark.ours.Put;

import org.springframework.http.HttpStatus;
import org.springframework.util.Assert;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/**
 * The endpoints that the comparison calls on a replica. Each returns a number.
 */
@RestController
class EntriesController {

	private static final String WRITES = "writes";

	private final VrOperations operations;

	private final GroupMonitor group;

	private final ReplicatedLocks locks;

	EntriesController(VrOperations operations, GroupMonitor group, ReplicatedLocks locks) {
		this.locks = locks;
		this.operations = operations;
		this.group = group;
	}

	@PutMapping("/at-backup/{key}")
	String putAtBackup(@PathVariable String key, @RequestBody String value) {
		Assert.state(!this.group.status().isPrimary(), "This member is the primary");
		return Long.toString(this.operations.execute(new Put(key, value)));
	}

	/** Acquire and release a new lock, which is therefore never cached. */
	@PutMapping("/locks/{role}/{key}")
	String lock(@PathVariable String role) throws InterruptedException {
		Assert.state(this.group.status().isPrimary() == role.equals("primary"), "This member has another role");
		this.locks.lock(UUID.randomUUID().toString()).close();
		return Long.toString(Kv.RIGHT);
	}

	@PostMapping("/entries")
	long put(@RequestParam long first, @RequestParam long step, @RequestParam int count) {
		return this.operations.execute(PutEntries.of(first, step, count));
	}

	@GetMapping("/entries")
	long count() {
		return this.operations.query(new CountEntries());
	}

	@PostMapping("/writes")
	long write() {
		return this.operations.execute(new Put(WRITES, WRITES));
	}

	@GetMapping("/writes")
	long writes() {
		return this.operations.query(new Get(WRITES), ReadOptions.stale()).version();
	}

	@PostMapping("/heap")
	long heap() {
		System.gc();
		// Unlike the current usage, this excludes what a load has allocated since
		return ManagementFactory.getMemoryPoolMXBeans()
			.stream()
			.filter((pool) -> pool.getType() == MemoryType.HEAP)
			.mapToLong((pool) -> pool.getCollectionUsage().getUsed())
			.sum();
	}

	@ExceptionHandler({ CommandRejectedException.class, ReplicaUnavailableException.class,
			CommandOutcomeUnknownException.class })
	@ResponseStatus(HttpStatus.SERVICE_UNAVAILABLE)
	String unavailable(VrException ex) {
		return ex.toString();
	}

}
