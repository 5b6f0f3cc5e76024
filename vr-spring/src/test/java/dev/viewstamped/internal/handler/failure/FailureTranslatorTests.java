package dev.viewstamped.internal.handler.failure;

import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.internal.json.mapper.ExactJson;
import org.junit.jupiter.api.Test;

import org.springframework.beans.BeanUtils;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.authorization.AuthorizationDeniedException;
import org.springframework.security.authorization.FactorAuthorizationDecision;
import org.springframework.security.authorization.RequiredFactor;
import org.springframework.security.authorization.RequiredFactorError;
import org.springframework.security.config.annotation.AlreadyBuiltException;
import org.springframework.util.ClassUtils;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.client.RestClientException;
import org.springframework.web.server.ResponseStatusException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link FailureTranslator}, which carries exceptions from one process to
 * another.
 */
@SuppressWarnings({ "serial", "NullAway" })
class FailureTranslatorTests {

	private static final Failure.Origin ORIGIN = new Failure.Origin("command 'book'", 2, "4bf9");

	private static final AtomicInteger CONSTRUCTED = new AtomicInteger();

	private static final AtomicBoolean INITIALIZED = new AtomicBoolean();

	private static final Method HANDLER = ClassUtils.getMethod(Handlers.class, "plain");

	private final FailureTranslator primary = application();

	private FailureTranslator caller = application();

	@Test
	void messageAndFieldsAreRebuiltWithoutAConstructor() {
		Seats thrown = new Seats("taken", new IOException("secret"));
		thrown.setStackTrace(new StackTraceElement[] { new StackTraceElement("Remote", "handle", null, 1) });
		CONSTRUCTED.set(0);
		Seats rebuilt = (Seats) send(thrown).getCause();
		assertThat(CONSTRUCTED).hasValue(0);
		assertThat(rebuilt).hasMessage("taken").hasNoCause().hasNoSuppressedExceptions();
		assertThat(rebuilt.getStackTrace()).anyMatch((frame) -> frame.getMethodName().equals("send"));
		assertThat(rebuilt.seats).containsExactly(new Seat(3, new BigDecimal("9.50"), Instant.EPOCH));
		assertThat(rebuilt.id).isEqualTo(2);
		assertThat(((Booking) rebuilt).id).isEqualTo("b-1");
		assertThat(rebuilt.local).isNull();
		assertThat(rebuilt.reason).isNull();
		assertThat(text(encode(thrown))).doesNotContain("secret", "Remote");
	}

	@Test
	void computedMessageIsNotAppliedTwice() {
		assertThat(send(new Computed("taken", 7)).getCause()).isInstanceOf(Computed.class).hasMessage("taken [7]");
	}

	@Test
	void failureWithoutDetailsNamesNoClass() {
		byte[] plain = this.primary.toFailure(new Computed("taken", 7), true, null).encode();
		assertThat(text(plain)).isEqualTo("\1\10computed\0\11taken [7]\0");
		assertThat(receive(plain)).hasMessage("taken [7]").hasNoCause();
	}

	@Test
	void typeThatTheCallerHasNotListedIsNotEvenInitialized() {
		this.caller = new FailureTranslator(ExactJson.mapper());
		assertThat(receive(rename(encode(new Release1(1)), "Release1", "Unloaded")))
			.hasMessage("The command 'book' failed on member 2 (code release1, trace ID 4bf9): changed")
			.hasNoCause();
		assertThat(INITIALIZED).isFalse();
	}

	@Test
	void listedClassThatIsNoExceptionIsNotBuilt() {
		assertThat(receive(rename(encode(new Release1(1)), "Release1", "Handlers")).getCause())
			.isExactlyInstanceOf(Booking.class);
	}

	@Test
	void declaredTypeIsListedWithTheSubclassesInItsPackage() {
		assertThat(send(new IOException("disk"))).hasNoCause();
		this.caller.allowed().addDeclaredBy(ClassUtils.getMethod(Handlers.class, "declaring"));
		assertThat(send(new EOFException("end")).getCause()).isExactlyInstanceOf(EOFException.class);
		assertThat(send(new NoSuchFileException("a")).getCause()).isExactlyInstanceOf(IOException.class)
			.hasMessage("a");
		assertThat(send(new URISyntaxException("a", "b"))).as("its fields are closed").hasNoCause();
		assertThat(send(new TimeoutException())).as("Exception is too general").hasNoCause();
	}

	@Test
	void checkedExceptionIsThrownOnlyByAMethodThatDeclaresIt() {
		Method declaring = ClassUtils.getMethod(Handlers.class, "declaring");
		this.caller.allowed().addDeclaredBy(declaring);
		CommandFailedException failure = send(new IOException("disk"));
		assertThat(FailureTranslator.thrownBy(declaring, failure)).isInstanceOf(IOException.class);
		assertThat(FailureTranslator.thrownBy(HANDLER, failure)).isSameAs(failure);
	}

	@Test
	void endlessFieldIsNotWrittenToItsEnd() {
		assertThat(send(new Cyclic()).getCause()).isExactlyInstanceOf(Cyclic.class).hasMessage("cyclic");
		assertThat(send(new Endless()).getCause()).isExactlyInstanceOf(Endless.class);
	}

	@Test
	void needsNeitherWebNorSecurityNorValidation() throws Exception {
		List<URL> urls = new ArrayList<>();
		for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
			if (!new File(entry).getName().matches("(spring-web|spring-security|.*validat).*")) {
				urls.add(new File(entry).toURI().toURL());
			}
		}
		try (URLClassLoader loader = new URLClassLoader(urls.toArray(URL[]::new),
				ClassLoader.getPlatformClassLoader())) {
			assertThat(ClassUtils.isPresent(ErrorResponseException.class.getName(), loader)).isFalse();
			Function<?, ?> roundTrip = (Function<?, ?>) BeanUtils
				.instantiateClass(loader.loadClass(RoundTrip.class.getName()));
			assertThat((Throwable) roundTrip.apply(null)).isInstanceOf(IllegalStateException.class).hasMessage("no");
		}
	}

	@Test
	void badListEntriesAreRejected() {
		assertThatIllegalArgumentException().isThrownBy(() -> this.caller.allowed().add(RuntimeException.class));
		assertThatIllegalArgumentException().isThrownBy(() -> this.caller.allowed().addPackage("com.example.*"));
	}

	@Test
	void jdkExceptionsAreNotRebuiltUnlessListed() {
		for (Exception thrown : List.of(new IllegalArgumentException("no"), new IllegalStateException("no"),
				new NoSuchElementException("no"))) {
			assertThat(send(thrown)).hasMessageContainingAll("on member 2", "trace ID 4bf9").hasNoCause();
		}
	}

	@Test
	void outcomeOfAnotherCallAndErrorsAreNeverRebuilt() {
		assertThat(send(new CommandOutcomeUnknownException("other group"))).hasNoCause();
		assertThat(send(new Broken())).hasNoCause();
	}

	@Test
	void exceptionOverTheLimitKeepsItsType() {
		assertThat(send(new Holder("x".repeat(7900))).getCause()).isInstanceOf(Holder.class);
		assertThat(send(new Holder("x".repeat(8192))).getCause()).isInstanceOf(Holder.class);
		assertThat(send(new AccessDeniedException("x".repeat(9000))).getCause())
			.isInstanceOf(AccessDeniedException.class);
		assertThat(HttpError.of(send(new ResponseStatusException(HttpStatus.GONE, "x".repeat(9000)))).status())
			.isEqualTo(410);
	}

	@Test
	void superclassTakesThePlaceOfAClassThatIsUnknownOrHasNoMessage() {
		assertThat(receive(rename(encode(new Release1(1)), "Release1", "Release9")).getCause())
			.isExactlyInstanceOf(Booking.class);
		assertThat(send(new NeedsTransient()).getCause()).isExactlyInstanceOf(Booking.class).hasMessage("LOCAL");
	}

	@Test
	void fieldsMayDifferBetweenReleases() {
		Release2 rebuilt = (Release2) receive(rename(encode(new Release1(5)), "Release1", "Release2")).getCause();
		assertThat(rebuilt.kept).isEqualTo(5);
		assertThat(rebuilt.added).isNull();
		assertThat(receive(rename(encode(new Release1(5)), "Release1", "Release3")).getCause())
			.isExactlyInstanceOf(Release3.class);
	}

	@Test
	void subclassOfErrorResponseExceptionKeepsEverything() {
		Gone thrown = new Gone();
		Gone rebuilt = (Gone) send(thrown).getCause();
		assertThat(rebuilt).hasMessage(thrown.getMessage()
			.replace("ExtendedProblem", "ProblemDetail")
			.replace("{price=9.50}", "{row=4, price=9.50}"));
		assertThat(rebuilt.getHeaders()).isEqualTo(thrown.getHeaders());
		assertThat(rebuilt.getDetailMessageCode()).isEqualTo("gone");
		assertThat(rebuilt.getDetailMessageArguments()).containsExactly("Hamlet", 3);
	}

	@Test
	void denialKeepsTheMissingFactorsButNoCredentials() {
		List<RequiredFactorError> missing = List.of(RequiredFactorError
			.createExpired(RequiredFactor.withAuthority("FACTOR_OTT").validDuration(Duration.ofMinutes(5)).build()));
		AuthorizationDeniedException denied = (AuthorizationDeniedException) send(
				new AuthorizationDeniedException("no", new FactorAuthorizationDecision(missing)))
			.getCause();
		assertThat(((FactorAuthorizationDecision) denied.getAuthorizationResult()).getFactorErrors())
			.isEqualTo(missing);
		BadCredentialsException bad = new BadCredentialsException("no");
		bad.setAuthenticationRequest(new TestingAuthenticationToken("ann", "secret"));
		assertThat(text(encode(bad))).doesNotContain("secret");
		assertThat(send(bad).getCause()).isInstanceOf(BadCredentialsException.class);
	}

	@Test
	void otherExceptionOfSpringSecurityIsRebuiltOnlyIfListed() {
		assertThat(send(new AlreadyBuiltException("no"))).hasNoCause();
		this.caller.allowed().add(AlreadyBuiltException.class);
		assertThat(send(new AlreadyBuiltException("no"))).hasCauseExactlyInstanceOf(AlreadyBuiltException.class);
	}

	@Test
	void refusalIsWhatTheApplicationHasMadePartOfTheContract() {
		assertThat(List.of(new Booking("no"), new ResponseStatusException(HttpStatus.NOT_FOUND),
				new AccessDeniedException("no")))
			.allMatch((thrown) -> this.primary.isRefusal(thrown, HANDLER));
		assertThat(List.of(new IllegalArgumentException(), new IOException(), new Broken(),
				new ResponseStatusException(HttpStatus.BAD_GATEWAY), new ReplicaUnavailableException("other")))
			.noneMatch((thrown) -> this.primary.isRefusal(thrown, HANDLER));
		Method declaring = ClassUtils.getMethod(Handlers.class, "declaring");
		assertThat(this.primary.isRefusal(new NullPointerException(), declaring)).isFalse();
	}

	@Test
	void declaredExceptionIsARefusalUnlessItReportsAFault() {
		Method declaring = ClassUtils.getMethod(Declaring.class, "handle");
		assertThat(List.of(new IllegalArgumentException(), new NumberFormatException(), new NoSuchElementException()))
			.allMatch((thrown) -> this.primary.isRefusal(thrown, declaring));
		assertThat(List.of(new EOFException(), new SQLException(), new TimeoutException(),
				new RestClientException("down"), new IllegalArgumentException(new IOException())))
			.noneMatch((thrown) -> this.primary.isRefusal(thrown, declaring));
	}

	@Test
	void applicationsExceptionIsARefusalOnlyIfItsCauseIsOne() {
		assertThat(this.primary.isRefusal(new Booking("no").initCause(new Booking("no")), HANDLER)).isTrue();
		Throwable wrapper = new Booking("no").initCause(new NullPointerException());
		assertThat(this.primary.isRefusal(wrapper, HANDLER)).isFalse();
		assertThat(send(wrapper)).hasCauseExactlyInstanceOf(Booking.class);
		assertThat(this.primary
			.isRefusal(new ResponseStatusException(HttpStatus.BAD_REQUEST, "no", new NullPointerException()), HANDLER))
			.isTrue();
	}

	private static FailureTranslator application() {
		FailureTranslator translator = new FailureTranslator(ExactJson.mapper());
		translator.allowed().addPackage(FailureTranslatorTests.class.getPackageName());
		return translator;
	}

	private CommandFailedException send(Throwable thrown) {
		return receive(encode(thrown));
	}

	private byte[] encode(Throwable thrown) {
		return this.primary.toFailure(thrown, this.primary.isRefusal(thrown, HANDLER), ORIGIN).encode();
	}

	private CommandFailedException receive(byte[] result) {
		return (CommandFailedException) this.caller.toException(Failure.in(result));
	}

	private static String text(byte[] result) {
		return new String(result, StandardCharsets.ISO_8859_1);
	}

	private static byte[] rename(byte[] result, String from, String to) {
		return text(result).replace(from, to).getBytes(StandardCharsets.ISO_8859_1);
	}

	interface Handlers {

		void plain();

		void declaring() throws IOException, URISyntaxException, Exception;

	}

	record Seat(int row, BigDecimal price, Instant heldUntil) {
	}

	static class Booking extends RuntimeException {

		private final String id = String.valueOf("b-1");

		Booking(String message) {
			super(message);
			CONSTRUCTED.incrementAndGet();
		}

	}

	static class Seats extends Booking {

		private final List<Seat> seats = List.of(new Seat(3, new BigDecimal("9.50"), Instant.EPOCH));

		private final Integer id = 2;

		private final transient Object local = "secret";

		private final Exception reason;

		Seats(String message, Exception cause) {
			super(message);
			this.reason = cause;
			initCause(cause);
		}

	}

	static class Computed extends Booking {

		private final int number;

		Computed(String message, int number) {
			super(message);
			this.number = number;
		}

		@Override
		public String getMessage() {
			return super.getMessage() + " [" + this.number + "]";
		}

	}

	static class Holder extends RuntimeException {

		final String value;

		Holder(String value) {
			this.value = value;
		}

	}

	static class Cyclic extends Booking {

		final List<Object> self = new ArrayList<>();

		Cyclic() {
			super("cyclic");
			this.self.add(this.self);
		}

	}

	static class Endless extends Booking {

		final List<String> names = Collections.nCopies(Integer.MAX_VALUE, "name");

		Endless() {
			super("endless");
		}

	}

	static class RoundTrip implements Function<Object, Throwable> {

		@Override
		public Throwable apply(Object ignored) {
			FailureTranslator translator = new FailureTranslator(ExactJson.mapper());
			Method method = ClassUtils.getMethod(Object.class, "toString");
			translator.allowed().add(IllegalStateException.class);
			Exception thrown = new IllegalStateException("no");
			Failure failure = translator.toFailure(thrown, translator.isRefusal(thrown, method),
					new Failure.Origin("query", 0, null));
			return (Violations.ofCall(thrown) == null)
					? FailureTranslator.thrownBy(method, (CommandFailedException) translator.toException(failure))
					: null;
		}

	}

	static class NeedsTransient extends Booking {

		private final transient String name = String.valueOf("local");

		NeedsTransient() {
			super(null);
		}

		@Override
		public String getMessage() {
			return this.name.toUpperCase(Locale.ROOT);
		}

	}

	static class Release1 extends Booking {

		final int kept;

		final boolean removed = Boolean.TRUE;

		Release1(int kept) {
			super("changed");
			this.kept = kept;
		}

	}

	static class Release2 extends RuntimeException {

		long kept;

		String added;

	}

	static class Release3 extends RuntimeException {

		Seat kept;

	}

	static class Unloaded extends RuntimeException {

		static {
			INITIALIZED.set(true);
		}

	}

	static class Broken extends Error {

	}

	static class Gone extends ErrorResponseException {

		Gone() {
			super(HttpStatus.GONE, new ExtendedProblem(), null, "gone", new Object[] { "Hamlet", 3 });
			setTitle("Over");
			getBody().setProperty("price", new BigDecimal("9.50"));
			getHeaders().add("Sunset", "today");
		}

	}

	static class ExtendedProblem extends ProblemDetail {

		ExtendedProblem() {
			super(410);
		}

		public int getRow() {
			return 4;
		}

	}

	interface Declaring {

		void handle() throws IOException, SQLException, TimeoutException, IllegalArgumentException,
				NoSuchElementException, RestClientException;

	}

}
