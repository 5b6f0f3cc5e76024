package dev.viewstamped.faults;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.VrOperations;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * The {@link RegisterApplication} with commands that show the group's time, set timers,
 * wait on a socket and write to the application's log.
 */
@Configuration(proxyBeanMethods = false)
@Import({ RegisterApplication.class, ProbeApplication.Probes.class, ProbeApplication.ProbeController.class })
class ProbeApplication {

	private static final Log logger = LogFactory.getLog(ProbeApplication.class);

	/**
	 * Returns the group's time in milliseconds.
	 */
	record ReadTime() implements Command<Long> {

	}

	/**
	 * Logs if asked to, waits for a byte from a port unless that is 0, and returns the
	 * name of its thread.
	 */
	record Work(boolean logs, int port) implements Command<String> {

	}

	/**
	 * Calls a port with the JDK's HTTP client, which obeys an interrupt.
	 */
	record Fetch(int port) implements Command<Integer> {

	}

	record SetTimer(Duration delay) implements Command<Long> {
	}

	record Fire() implements Command<Void> {
	}

	record CountFired() implements Query<Long> {
	}

	static class Probes {

		private static final HttpClient HTTP = HttpClient.newHttpClient();

		private final ReplicatedValue<Long> fired;

		Probes(ReplicatedState state) {
			this.fired = state.value("fired", Long.class, 0L);
		}

		@ReplicatedCommand("probe.time")
		long time(ReadTime command, CommandContext context) {
			return context.time().toEpochMilli();
		}

		@ReplicatedCommand("probe.work")
		String work(Work command) throws IOException {
			if (command.logs()) {
				logger.info("A handler logs");
			}
			if (command.port() != 0) {
				try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), command.port())) {
					socket.getInputStream().read();
				}
			}
			return Thread.currentThread().getName();
		}

		@ReplicatedCommand("probe.fetch")
		int fetch(Fetch command) throws IOException, InterruptedException {
			URI uri = URI.create("http://127.0.0.1:" + command.port());
			return HTTP.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.discarding()).statusCode();
		}

		@ReplicatedCommand("probe.timer")
		long set(SetTimer command, CommandContext context) {
			context.schedule(context.time().plus(command.delay()), new Fire());
			return context.opNumber();
		}

		@ReplicatedCommand("probe.fire")
		void fire(Fire command) {
			this.fired.set(this.fired.get() + 1);
		}

		@ReplicatedQuery("probe.fired")
		long count(CountFired query) {
			return this.fired.get();
		}

	}

	@RestController
	static class ProbeController {

		private final VrOperations vr;

		ProbeController(VrOperations vr) {
			this.vr = vr;
		}

		@PostMapping("/time")
		long time() {
			return this.vr.execute(new ReadTime());
		}

		@PostMapping("/work")
		String work(@RequestParam(defaultValue = "false") boolean logs, @RequestParam(defaultValue = "0") int port) {
			return this.vr.execute(new Work(logs, port));
		}

		@PostMapping("/fetch")
		int fetch(@RequestParam int port) {
			return this.vr.execute(new Fetch(port));
		}

		@PostMapping("/timers")
		long set(@RequestParam Duration delay) {
			return this.vr.execute(new SetTimer(delay));
		}

		@GetMapping("/timers/fired")
		long fired() {
			return this.vr.query(new CountFired());
		}

		@PostMapping("/log")
		void log() {
			logger.info("A request logs");
		}

	}

}
