package dev.viewstamped.benchmark.shop;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;

/**
 * The jobs of the lineup {@code api} on a repository of Spring Session.
 */
final class SessionJobs {

	private SessionJobs() {
	}

	static <S extends Session> ApiJobs.Job create(String job, int size, SessionRepository<S> repository,
			Runnable confirm) {
		Consumer<S> save = (session) -> {
			repository.save(session);
			confirm.run();
		};
		S own = repository.createSession();
		own.setAttribute("lines", new ArrayList<>(
				IntStream.range(0, Math.max(1, size)).mapToObj((i) -> new Line("item-" + i, i)).toList()));
		own.setAttribute("count", 0L);
		save.accept(own);
		return switch (job) {
			case "session-read" -> (_) -> repository.findById(own.getId()).getAttribute("count").equals(0L);
			case "session-write" -> (n) -> {
				S session = repository.findById(own.getId());
				session.setAttribute("count", n);
				save.accept(session);
				return true;
			};
			case "session-change" -> (n) -> {
				S session = repository.findById(own.getId());
				List<Line> lines = session.getAttribute("lines");
				lines.set((int) (n % size), new Line("changed", n));
				session.setAttribute("lines", lines);
				save.accept(session);
				return lines.size() == size;
			};
			case "session-create", "login" -> (n) -> {
				S session = repository.createSession();
				IntStream.range(0, size)
					.forEach((i) -> session.setAttribute("attribute-" + i,
							(i % 2 == 0) ? Long.valueOf(n) : "value-" + n));
				save.accept(session);
				if (job.equals("login")) {
					session.changeSessionId();
					session.setAttribute(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, "user-" + n);
					save.accept(session);
				}
				repository.deleteById(session.getId());
				confirm.run();
				return true;
			};
			default -> throw new IllegalArgumentException("There is no job '%s'".formatted(job));
		};
	}

	private record Line(String item, long count) implements Serializable {
	}

}
