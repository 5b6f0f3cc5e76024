package dev.viewstamped.faults;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.HeldLock;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.spi.platform.ControllerReport;
import dev.viewstamped.internal.spi.platform.GroupControllers;
import jakarta.servlet.http.HttpSession;
import jakarta.validation.constraints.Positive;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpStatus;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/**
 * A box office with sessions, a lock, timers and events, whose commands can be made to
 * fail. With {@code --renamed=true}, it is a release that has renamed a timer's command
 * and a listener.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({ AlertedApplication.Shows.class, AlertedApplication.Reminders.class, AlertedApplication.RenamedReminders.class,
		AlertedApplication.Partitions.class, AlertedApplication.Pages.class })
class AlertedApplication {

	/** Stands in for the controllers of a StatefulSet, which need a cluster. */
	@Bean
	@ConditionalOnBooleanProperty("controlled")
	GroupControllers controllers() {
		return () -> List.of(new ControllerReport("rollout", null, null));
	}

	record Book(@Positive int seats) implements Command<Void> {
	}

	record Crash() implements Command<Void> {
	}

	record Dawdle() implements Command<Void> {
	}

	/** Waits for a port unless that is 0, and returns the name of its thread. */
	record Work(int port) implements Command<String> {
	}

	record Plan(Duration delay) implements Command<Void> {
	}

	record Remind() implements Command<Void> {
	}

	record Planned() {
	}

	static class Shows {

		private final ReplicatedMap<String, Integer> sold;

		Shows(ReplicatedState state) {
			this.sold = state.map("sold", String.class, Integer.class);
		}

		@ReplicatedCommand("book")
		void book(Book command) {
			if (command.seats() > 100) {
				throw new ResponseStatusException(HttpStatus.CONFLICT, "Sold out");
			}
			this.sold.put("opera", command.seats());
		}

		@ReplicatedCommand("crash")
		void crash(Crash command) {
			throw new NullPointerException("A bug");
		}

		@ReplicatedCommand("dawdle")
		void dawdle(Dawdle command) throws InterruptedException {
			Thread.sleep(Duration.ofMinutes(1).toMillis());
		}

		@ReplicatedCommand("work")
		String work(Work command) throws IOException {
			if (command.port() != 0) {
				try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), command.port())) {
					socket.getInputStream().read();
				}
			}
			return Thread.currentThread().getName();
		}

		@ReplicatedCommand("plan")
		void plan(Plan command, CommandContext context) {
			context.schedule(context.time().plus(command.delay()), new Remind());
			context.publish(new Planned());
		}

	}

	@ConditionalOnBooleanProperty(name = "renamed", havingValue = false, matchIfMissing = true)
	static class Reminders {

		@Value("${mail-is-down:false}")
		private boolean mailIsDown;

		@ReplicatedCommand("remind")
		void remind(Remind command) {
		}

		@ReplicatedEventListener(id = "mail", delivery = Delivery.ONE_INSTANCE)
		void mail(Planned event) {
			if (this.mailIsDown) {
				throw new IllegalStateException("The mail server is down");
			}
		}

	}

	@ConditionalOnBooleanProperty("renamed")
	static class RenamedReminders {

		@ReplicatedCommand("notify")
		void remind(Remind command) {
		}

		@ReplicatedEventListener(id = "email", delivery = Delivery.ONE_INSTANCE)
		void mail(Planned event) {
		}

	}

	@ConditionalOnBooleanProperty("partitioned")
	static class Partitions {

		Partitions(ReplicatedState state) {
			state.partitionedMap("accounts", String.class, Long.class);
		}

	}

	@RestController
	static class Pages {

		private final VrOperations vr;

		private final ReplicatedLocks locks;

		private final FindByIndexNameSessionRepository<?> sessions;

		Pages(VrOperations vr, ReplicatedLocks locks, FindByIndexNameSessionRepository<?> sessions) {
			this.vr = vr;
			this.locks = locks;
			this.sessions = sessions;
		}

		@PostMapping("/book")
		void book(@RequestParam int seats) {
			this.vr.execute(new Book(seats));
		}

		@PostMapping("/crash")
		void crash() {
			this.vr.execute(new Crash());
		}

		@PostMapping("/dawdle")
		void dawdle() {
			this.vr.execute(new Dawdle());
		}

		@PostMapping("/work")
		String work(@RequestParam int port) {
			return this.vr.execute(new Work(port));
		}

		@PostMapping("/plan")
		void plan(@RequestParam Duration delay) {
			this.vr.execute(new Plan(delay));
		}

		@PostMapping("/lock")
		boolean lock() throws InterruptedException {
			try (HeldLock lock = this.locks.tryLock("till", Duration.ofMillis(20))) {
				Thread.sleep(50);
				return lock != null;
			}
		}

		@PostMapping("/login")
		void logIn(HttpSession session, @RequestParam String user, @RequestParam int bytes) {
			session.setAttribute(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, user);
			session.setAttribute("cart", new byte[bytes]);
		}

		@PostMapping("/logout")
		void logOut(@RequestParam String user) {
			this.sessions.findByPrincipalName(user).keySet().forEach(this.sessions::deleteById);
		}

	}

}
