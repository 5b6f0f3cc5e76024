package dev.viewstamped.benchmark.shop;

import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.stream.Collectors;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
class RecordController {

	private final Records records;

	RecordController(ObjectProvider<Records> records) {
		this.records = records.getIfAvailable();
	}

	@GetMapping("/api/records/{key}")
	String read(@PathVariable String key) {
		return this.records.read(key);
	}

	/** Write one record for each line, which is a key, a blank and a value. */
	@PutMapping("/api/records")
	void write(@RequestBody String lines) {
		Map<String, String> parsed = lines.lines()
			.map((line) -> line.split(" "))
			.collect(Collectors.toMap((words) -> words[0], (words) -> words[1]));
		this.records.write(parsed);
	}

	/**
	 * Return the latest file, the view, and what the latest collection of the old
	 * generation has left.
	 */
	@GetMapping("/api/progress")
	String progress() {
		long oldBytes = ManagementFactory.getMemoryPoolMXBeans()
			.stream()
			.filter((pool) -> pool.getName().matches(".*(Old|Tenured) Gen.*|ZHeap"))
			.mapToLong((pool) -> pool.getCollectionUsage().getUsed())
			.sum();
		return this.records.latestFile() + " " + this.records.view() + " " + oldBytes;
	}

}
