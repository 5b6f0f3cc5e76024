package dev.viewstamped.faults;

import java.util.List;

import dev.viewstamped.Command;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * The release that precedes the {@link BankApplication}. It has only a journal in an
 * ordinary map, so it also compiles with a library that has no partitioned maps.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({ JournalApplication.Journal.class, JournalApplication.JournalController.class })
class JournalApplication {

	public static void main(String[] args) {
		SpringApplication.run(JournalApplication.class, args);
	}

	record Append(String token) implements Command<Void> {
	}

	record Read() implements Query<List<String>> {
	}

	static class Journal {

		private final ReplicatedMap<Long, String> tokens;

		Journal(ReplicatedState state) {
			this.tokens = state.map("journal", Long.class, String.class);
		}

		@ReplicatedCommand("journal.append")
		void append(Append command) {
			this.tokens.put(this.tokens.size(), command.token());
		}

		@ReplicatedQuery("journal.read")
		List<String> read(Read query) {
			return this.tokens.values().toList();
		}

	}

	@RestController
	static class JournalController {

		private final VrOperations vr;

		JournalController(VrOperations vr) {
			this.vr = vr;
		}

		@PostMapping("/journal")
		void append(@RequestParam String token) {
			this.vr.execute(new Append(token));
		}

		@GetMapping("/journal")
		List<String> read() {
			return this.vr.query(new Read());
		}

	}

}
