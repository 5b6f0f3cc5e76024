package com.example.errors;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.viewstamped.Command;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.UniqueIndexViolationException;
import dev.viewstamped.VrOperations;
import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.Payload;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Positive;
import jakarta.validation.groups.Default;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpStatus;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.authorization.AuthorizationDeniedException;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.web.access.ExceptionTranslationFilter;
import org.springframework.security.web.authentication.HttpStatusEntryPoint;
import org.springframework.security.web.savedrequest.NullRequestCache;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.validation.annotation.Validated;
import org.springframework.validation.beanvalidation.MethodValidationPostProcessor;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.bind.MissingServletRequestParameterException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.context.WebApplicationContext;
import org.springframework.web.server.ResponseStatusException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchRuntimeException;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Runs the examples in {@code docs/guide/errors.md}, and verifies what that page says
 * about both styles of calls.
 */
@SpringBootTest(properties = { "spring.mvc.problemdetails.enabled=true", "logging.level.dev.viewstamped=debug" })
@ExtendWith(OutputCaptureExtension.class)
@SuppressWarnings("serial")
class ErrorsTests {

	/** What the handlers throw. */
	private static volatile Exception thrown;

	/** What the controller does. */
	private static volatile Runnable action;

	private static final List<Thread> VALIDATING_THREADS = new CopyOnWriteArrayList<>();

	@Autowired
	private Shows shows;

	@Autowired
	private Thrower thrower;

	@Autowired
	private Strict strict;

	@Autowired
	private VrOperations vr;

	private MockMvcTester mvc;

	@BeforeEach
	void createClient(WebApplicationContext context) {
		this.mvc = MockMvcTester.from(context,
				(builder) -> builder
					.addFilters(new ExceptionTranslationFilter(new HttpStatusEntryPoint(HttpStatus.UNAUTHORIZED),
							new NullRequestCache()))
					.build());
	}

	@AfterEach
	void logOut() {
		SecurityContextHolder.clearContext();
	}

	@Test
	void exceptionHandlerGetsTheApplicationsException() {
		this.shows.book("Hamlet", 98);
		assertThat(this.mvc.post().uri("/shows/Hamlet/bookings?seats=3")).hasStatus(409)
			.bodyJson()
			.isLenientlyEqualTo("{detail: 'Hamlet is sold out', seatsLeft: 2}");
	}

	@Test
	void operationsThrowItAsTheCause() {
		thrown = new SoldOutException("Lear", 1);
		for (Runnable call : List.<Runnable>of(() -> this.vr.execute(new Fail(1)), () -> this.vr.query(new Ask()),
				this::joinFuture)) {
			Throwable failure = catchThrowable(call::run);
			assertThat((failure instanceof CompletionException) ? failure.getCause() : failure)
				.isInstanceOf(CommandFailedException.class)
				.hasMessage("Lear is sold out")
				.cause()
				.isInstanceOf(SoldOutException.class)
				.isNotSameAs(thrown);
		}
		assertThat(respondTo(this::joinFuture)).hasStatus(500)
			.bodyJson()
			.isLenientlyEqualTo("{code: 'sold-out', detail: 'The request failed.'}");
	}

	private void joinFuture() {
		this.vr.submit(new Fail(1)).join();
	}

	@Test
	void declaredExceptionIsThrownAsItself() {
		thrown = new FileNotFoundException("gone");
		assertThatExceptionOfType(FileNotFoundException.class).isThrownBy(this.thrower::read).withMessage("gone");

	}

	@Test
	void customizerAddsTypes() {
		thrown = new DateTimeException("no such day");
		assertThatExceptionOfType(DateTimeException.class).isThrownBy(this.thrower::fail).withMessage("no such day");
	}

	@Test
	void unexpectedExceptionIsLoggedWhereItHappened(CapturedOutput output) {
		thrown = new ConcurrentModificationException("oops");
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(this.thrower::fail)
			.withMessage("The command 'thrower.fail' failed on member 0 (code concurrent-modification): oops")
			.withNoCause();
		assertThat(output.getAll()).containsPattern("WARN.*The command 'thrower.fail' failed in ")
			.contains("If the exception is an intended refusal, declare it with 'throws'")
			.contains("at com.example.errors.ErrorsTests.unexpectedException");
	}

	@Test
	void refusalIsLoggedAtDebugLevelWithoutStackTrace(CapturedOutput output) {
		int start = output.length();
		assertThatExceptionOfType(SoldOutException.class).isThrownBy(() -> this.shows.book("Tosca", 101));
		assertThat(output.getAll().substring(start)).containsPattern("DEBUG.*The command 'shows.book' was refused")
			.doesNotContain("\tat ")
			.doesNotContainPattern("WARN.*failed");
	}

	@Test
	void errorResponseKeepsStatusHeadersAndProblemDetail() {
		ErrorResponseException plain = new ErrorResponseException(HttpStatus.GONE);
		plain.getHeaders().add("Sunset", "today");
		for (ErrorResponseException ex : List.of(plain, new ResponseStatusException(HttpStatus.GONE))) {
			ex.setDetail("Too late");
			ex.getBody().setProperty("shows", List.of(Map.of("id", 7)));
			thrown = ex;
			for (Runnable call : bothStyles()) {
				MvcTestResult result = respondTo(call);
				assertThat(result).hasStatus(410)
					.bodyJson()
					.isLenientlyEqualTo("{detail: 'Too late', shows: [{id: 7}]}");
				assertThat(result.getResponse().getHeader("Sunset")).isEqualTo(ex.getHeaders().getFirst("Sunset"));
			}
		}
	}

	@Test
	void errorResponseThatIsNotRebuiltKeepsItsProblemDetail() {
		MissingServletRequestParameterException foreign = new MissingServletRequestParameterException("seat", "int");
		foreign.getBody().setProperty("hint", "add it");
		thrown = foreign;
		for (Runnable call : bothStyles()) {
			assertThat(respondTo(call)).hasStatus(400).bodyJson().isLenientlyEqualTo("{hint: 'add it'}");
		}
	}

	@Test
	void responseStatusIsKeptAlsoForACause() {
		for (Exception ex : List.of(new ClosedException(), new IllegalStateException(new ClosedException()))) {
			thrown = ex;
			bothStyles().forEach((call) -> assertThat(respondTo(call)).hasStatus(423));
		}
	}

	@Test
	void deniedAccessStays401Or403() {
		for (Runnable call : bothStyles()) {
			for (Exception ex : List.of(new AccessDeniedException("no"), new AuthorizationDeniedException("no"),
					new RuntimeException(new AccessDeniedException("no")))) {
				thrown = ex;
				SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("ann", "", "USER"));
				assertThat(respondTo(call)).hasStatus(403);
				SecurityContextHolder.getContext()
					.setAuthentication(
							new AnonymousAuthenticationToken("key", "nobody", AuthorityUtils.createAuthorityList("A")));
				assertThat(respondTo(call)).hasStatus(401);
			}
			thrown = new BadCredentialsException("no");
			assertThat(respondTo(call)).hasStatus(401);
		}
	}

	@Test
	void violatedUniqueIndexGives409WithoutTheKeys(CapturedOutput output) {
		this.thrower.name("secret-1", "Ann");
		assertThatExceptionOfType(UniqueIndexViolationException.class).isThrownBy(() -> this.thrower.name("2", "Ann"))
			.matches((ex) -> ex.getIndex().equals("name"));
		assertThat(output.getAll()).contains("The command 'thrower.name' was refused");
		assertProblem(catchRuntimeException(() -> this.thrower.name("2", "Ann")), 409, "unique-index-violation", null);
		thrown = new UniqueIndexViolationException("names", "name", "secret");
		assertProblem(catchRuntimeException(() -> this.vr.execute(new Fail(1))), 409, "unique-index-violation", null);
	}

	@Test
	void invalidArgumentsGive400WithTheViolations() {
		assertThat(this.mvc.post().uri("/shows/Aida/bookings?seats=0")).hasStatus(400)
			.hasContentType("application/problem+json")
			.bodyJson()
			.isLenientlyEqualTo(
					"{code: 'invalid-arguments', violations: [{path: 'seats', message: 'must be greater than 0'}]}");
	}

	@Test
	void recordsAreValidatedAndFailTheirFuture() {
		assertThat(respondTo(() -> this.vr.execute(new Fail(0)))).hasStatus(400)
			.bodyJson()
			.isLenientlyEqualTo("{violations: [{path: 'times'}]}");
		assertThat(this.vr.submit(new Fail(0))).failsWithin(Duration.ZERO)
			.withThrowableThat()
			.withCauseInstanceOf(ConstraintViolationException.class);
	}

	@Test
	void validatedBeanFailsInTheSameWayWithItsGroups() {
		assertThat(respondTo(() -> this.strict.order(new Order(List.of("a", " ")), 1))).hasStatus(400)
			.bodyJson()
			.isLenientlyEqualTo("{violations: [{path: 'count'}, {path: 'order.seats[1]'}]}");
	}

	@Test
	void validatorRunsOnceAtTheCaller() {
		VALIDATING_THREADS.clear();
		this.thrower.check("fine");
		assertThat(VALIDATING_THREADS).containsExactly(Thread.currentThread());
	}

	@Test
	void validatorCannotReachTheState() {
		for (String access : List.of("map", "read", "method")) {
			assertThatIllegalStateException().isThrownBy(() -> this.thrower.check(access))
				.withMessageStartingWith("A validator cannot read 'names'");
			assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> this.strict.checkThrough(access))
				.withMessageContaining("A validator cannot read 'names'");
		}
		assertThatException().isThrownBy(() -> this.thrower.check("query"))
			.withStackTraceContaining("A validator cannot send 'Ask'");
	}

	@Test
	void joinedCallIsValidatedAndFailsItsCommand() {
		assertThat(respondTo(() -> this.thrower.bookThrough(-1))).hasStatus(400)
			.bodyJson()
			.isLenientlyEqualTo("{code: 'invalid-arguments', violations: [{path: 'seats'}]}");
	}

	@Test
	void violationsOutsideOfCallsAreLeftAlone() {
		assertThat(respondTo(() -> {
			throw new ConstraintViolationException(Set.of());
		})).hasFailed();
	}

	@ParameterizedTest
	@CsvSource({ "BUSY, 429, busy, 1", "UNKNOWN_COMMAND, 503, unknown-command, 1",
			"INDEX_INCOMPLETE, 503, index-incomplete, 1", "TOO_LARGE, 413, too-large,", "STATE_FULL, 507, state-full,",
			"OTHER, 500, rejected," })
	void rejectionIsAProblemDetail(CommandRejectedException.Reason reason, int status, String code, String retryAfter) {
		assertProblem(new CommandRejectedException("secret", reason), status, code, retryAfter);
	}

	@Test
	void otherOutcomesAreProblemDetails() {
		assertProblem(new ReplicaUnavailableException("secret"), 503, "unavailable", "1");
		assertProblem(new CompletionException(new CommandOutcomeUnknownException("secret")), 504, "outcome-unknown",
				null);
		assertProblem(new CommandFailedException("timeout", "secret"), 500, "timeout", null);
	}

	@Test
	void applicationsHandlerWins() {
		assertThat(respondTo(() -> {
			throw new HandledException();
		})).hasStatus(202);
	}

	private void assertProblem(RuntimeException failure, int status, String code, String retryAfter) {
		MvcTestResult result = respondTo(() -> {
			throw failure;
		});
		assertThat(result).hasStatus(status).hasContentType("application/problem+json");
		assertThat(result).bodyJson().isLenientlyEqualTo("{status: %s, code: '%s'}".formatted(status, code));
		assertThat(result).bodyText().doesNotContain("secret");
		assertThat(result.getResponse().getHeader("Retry-After")).isEqualTo(retryAfter);
	}

	private List<Runnable> bothStyles() {
		return List.of(this.thrower::fail, () -> this.vr.execute(new Fail(1)), this::joinFuture);
	}

	private MvcTestResult respondTo(Runnable call) {
		action = call;
		return this.mvc.get().uri("/action").exchange();
	}

	@SuppressWarnings("unchecked")
	private static <E extends Exception> void raise() throws E {
		throw (E) thrown;
	}

	record Fail(@Positive int times) implements Command<Void> {
	}

	record Ask() implements Query<String> {
	}

	record Order(List<@NotBlank String> seats) {
	}

	interface Large {

	}

	@ResponseStatus(HttpStatus.LOCKED)
	static class ClosedException extends RuntimeException {

	}

	static class HandledException extends ReplicaUnavailableException {

		HandledException() {
			super("handled");
		}

	}

	static class Thrower {

		private final Shows shows;

		private final ReplicatedMap<String, String> names;

		Thrower(Shows shows, ReplicatedState state) {
			this.shows = shows;
			this.names = state.map("names", String.class, String.class);
			this.names.uniqueIndex("name", String.class, (name) -> name);
		}

		@ReplicatedCommand("thrower.name")
		void name(String id, String name) {
			this.names.put(id, name);
		}

		@ReplicatedCommand("thrower.fail")
		void fail() {
			ErrorsTests.<RuntimeException>raise();
		}

		@ReplicatedQuery("thrower.read")
		String read() throws IOException {
			fail();
			return "";
		}

		@ReplicatedCommand
		void handle(Fail command) {
			fail();
		}

		@ReplicatedQuery
		String handle(Ask query) {
			fail();
			return "";
		}

		@ReplicatedCommand("thrower.check")
		void check(@Probe String access) {
		}

		@ReplicatedCommand("thrower.book")
		void bookThrough(int seats) {
			this.shows.book("Carmen", seats);
		}

		@ReplicatedQuery("thrower.count")
		long count() {
			return countDirectly();
		}

		long countDirectly() {
			return this.names.size();
		}

	}

	@Validated({ Large.class, Default.class })
	static class Strict {

		private final Thrower thrower;

		Strict(Thrower thrower) {
			this.thrower = thrower;
		}

		@ReplicatedCommand("strict.order")
		void order(@Valid Order order, @Min(value = 10, groups = Large.class) int count) {
		}

		@ReplicatedCommand("strict.check")
		void checkThrough(String access) {
			this.thrower.check(access);
		}

	}

	@Retention(RetentionPolicy.RUNTIME)
	@Constraint(validatedBy = ProbeValidator.class)
	@interface Probe {

		String message() default "";

		Class<?>[] groups() default {};

		Class<? extends Payload>[] payload() default {};

	}

	record ProbeValidator(Thrower thrower, VrOperations vr) implements ConstraintValidator<Probe, String> {

		@Override
		public boolean isValid(String access, ConstraintValidatorContext context) {
			VALIDATING_THREADS.add(Thread.currentThread());
			return switch (access) {
				case "map" -> this.thrower.countDirectly() == 0;
				case "read" -> this.vr.read(this.thrower::countDirectly) == 0;
				case "method" -> this.thrower.count() == 0;
				case "query" -> this.vr.query(new Ask()).isEmpty();
				default -> true;
			};
		}

	}

	@RestController
	static class ActionController {

		@GetMapping("/action")
		void run() {
			action.run();
		}

	}

	@RestControllerAdvice
	static class Advice {

		@ExceptionHandler(HandledException.class)
		@ResponseStatus(HttpStatus.ACCEPTED)
		void handled() {
		}

	}

	@TestConfiguration(proxyBeanMethods = false)
	@Import({ Thrower.class, Strict.class, ActionController.class, Advice.class })
	static class Beans {

		@Bean
		static MethodValidationPostProcessor methodValidation() {
			return new MethodValidationPostProcessor();
		}

	}

}
