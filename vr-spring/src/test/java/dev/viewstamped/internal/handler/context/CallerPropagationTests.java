package dev.viewstamped.internal.handler.context;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import dev.viewstamped.CallInterceptor;
import dev.viewstamped.CallerContext;
import dev.viewstamped.CallerPrincipal;
import dev.viewstamped.CallerPrincipal.Authority;
import dev.viewstamped.CallerPrincipal.Kind;
import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.handler.CallEnvelope;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.handler.execution.CurrentContext;
import dev.viewstamped.internal.handler.execution.ServiceConnection;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.authentication.AuthenticationTrustResolver;
import org.springframework.security.authentication.AuthenticationTrustResolverImpl;
import org.springframework.security.authentication.RememberMeAuthenticationToken;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.authorization.method.AuthorizationManagerBeforeMethodInterceptor;
import org.springframework.security.core.AuthenticatedPrincipal;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.authority.FactorGrantedAuthority;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.security.core.userdetails.User;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.fail;

/**
 * Tests for the way of the principal and the headers from a caller to its handler.
 */
@SuppressWarnings("NullAway")
class CallerPropagationTests {

	private static final Instant LOGIN = Instant.parse("2026-01-02T03:04:05.000000006Z");

	private static final List<GrantedAuthority> USER = AuthorityUtils.createAuthorityList("ROLE_USER");

	private final AuthenticationTrustResolver trust = new AuthenticationTrustResolverImpl();

	private final Handlers handlers = new Handlers();

	private final ServiceReplica replica = new ServiceReplica((state) -> this.handlers);

	private final ServiceConnection connection = new ServiceConnection(this.replica);

	private final VrOperations vr = this.connection.newCaller();

	private final CallerContext caller = new CurrentContext(this.replica.maps().handlers(),
			this.replica.service().propagation());

	@BeforeEach
	void agree() {
		intercept();
	}

	@AfterEach
	void close() {
		SecurityContextHolder.clearContext();
		SecurityContextHolder.setStrategyName(SecurityContextHolder.MODE_THREADLOCAL);
		this.connection.close();
	}

	static Stream<Arguments> tokens() {
		return Stream.of(Arguments.of(new AnonymousAuthenticationToken("k", "guest", USER), Kind.ANONYMOUS),
				Arguments.of(new RememberMeAuthenticationToken("k", "ann", USER), Kind.REMEMBERED),
				Arguments.of(new RememberMeAuthenticationToken("k", (AuthenticatedPrincipal) () -> null, USER),
						Kind.REMEMBERED),
				Arguments.of(new TestingAuthenticationToken("ann", "secret", USER), Kind.FULL));
	}

	@ParameterizedTest
	@MethodSource("tokens")
	void commandsAndQueriesGetATokenOfTheCallersKind(Authentication token, Kind kind) {
		logIn(token);
		String name = (token.getName() != null) ? token.getName() : "";
		CallerPrincipal expected = new CallerPrincipal(kind, name, List.of(new Authority("ROLE_USER", null)));
		assertThat(this.vr.execute(new Who())).isEqualTo(expected);
		assertThat(this.connection.newCaller().query(new WhoAsks())).isEqualTo(expected);
		assertThat(this.handlers.tokens).hasSize(2).allSatisfy((seen) -> {
			assertThat(seen.getName()).isEqualTo(name);
			assertThat(seen.getAuthorities()).isEqualTo(USER);
			assertThat(this.trust.isAuthenticated(seen)).isEqualTo(expected.isAuthenticated())
				.isEqualTo(kind != Kind.ANONYMOUS);
			assertThat(this.trust.isRememberMe(seen)).isEqualTo(kind == Kind.REMEMBERED);
			assertThat(this.trust.isFullyAuthenticated(seen)).isEqualTo(kind == Kind.FULL);
		});
	}

	@Test
	void tokenThatIsNotAuthenticatedIsNoUser() {
		logIn(UsernamePasswordAuthenticationToken.unauthenticated("admin", "guess"));
		assertThat(this.vr.execute(new Who())).isEqualTo(CallerPrincipal.NONE);
		assertThat(this.handlers.tokens).containsOnlyNulls();
	}

	@Test
	void factorKeepsItsTimeAndNeitherCredentialsNorDetailsTravel() {
		GrantedAuthority factor = FactorGrantedAuthority.withFactor("PASSWORD").issuedAt(LOGIN).build();
		UsernamePasswordAuthenticationToken token = UsernamePasswordAuthenticationToken
			.authenticated(new User("ann", "secret", USER), "secret", List.of(factor, () -> null));
		token.setDetails("secret");
		logIn(token);
		assertThat(this.vr.execute(new Who()).authorities()).containsExactly(new Authority("FACTOR_PASSWORD", LOGIN));
		assertThat(this.handlers.tokens.get(0).getAuthorities()).isEqualTo(List.of(factor));
		assertThat(this.handlers.tokens.get(0).getPrincipal()).isEqualTo("ann");
		assertThat(this.connection.sent)
			.noneMatch((sent) -> new String(sent, StandardCharsets.UTF_8).contains("secret"));
	}

	@ParameterizedTest
	@ValueSource(
			strings = { SecurityContextHolder.MODE_THREADLOCAL, SecurityContextHolder.MODE_INHERITABLETHREADLOCAL })
	void noUserStaysOnTheHandlersThread(String strategy) {
		SecurityContextHolder.setStrategyName(strategy);
		logIn("ann");
		assertThat(this.connection.onReplicaThread(CallerPropagationTests::token)).isNull();
		this.vr.query(new WhoAsks());
		assertThat(this.connection.onReplicaThread(CallerPropagationTests::token)).isNull();
		assertThat(token().getName()).isEqualTo("ann");
		SecurityContextHolder.clearContext();
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> this.vr.execute(new LogInAndFail()));
		assertThat(this.connection.onReplicaThread(CallerPropagationTests::token)).isNull();
	}

	@Test
	void userThatAllThreadsShareIsLeftAlone() {
		SecurityContextHolder.setStrategyName(SecurityContextHolder.MODE_GLOBAL);
		logIn("ann");
		Authentication shared = token();
		assertThat(this.vr.execute(new Who()).name()).isEqualTo("ann");
		assertThat(token()).isSameAs(shared);
	}

	@Test
	void interceptorsAddHeadersInOrder() {
		intercept((headers) -> headers.put("tenant", "a"), (headers) -> headers.merge("tenant", "b", String::concat));
		assertThat(this.vr.execute(new Headers())).isEqualTo(Map.of("tenant", "ab"));
		assertThat(this.connection.newCaller().query(new HeadersOfQuery())).isEqualTo(Map.of("tenant", "ab"));
	}

	@Test
	void headerWithoutAValueIsNotSent() {
		intercept((headers) -> headers.put("tenant", null));
		assertThatIllegalStateException().isThrownBy(() -> this.vr.execute(new Headers()))
			.withMessageContaining("added the header 'tenant' with a null name or value");
		assertThat(this.connection.sent).isEmpty();
	}

	@Test
	void ownCallLoadsNoUserAndPassesNoInterceptor() {
		SecurityContextHolder.setDeferredContext(() -> fail("The user was loaded"));
		intercept((headers) -> fail("The interceptor was called"));
		assertThat(this.vr.execute(new Own())).isEqualTo(CallerPrincipal.NONE);
		assertThat(this.connection.sent).singleElement().matches((sent) -> CallEnvelope.in(sent) == CallEnvelope.EMPTY);
	}

	@Test
	void loadingTheUserAndAddingHeadersMayThemselvesCall() {
		SecurityContextHolder.setDeferredContext(() -> new SecurityContextImpl(
				new TestingAuthenticationToken(this.vr.query(new WhoAsks()).kind().name(), "", USER)));
		intercept((headers) -> headers.put("inner", this.vr.query(new HeadersOfQuery()).toString()));
		assertThat(this.vr.execute(new Who()).name()).isEqualTo("NONE");
		assertThat(this.vr.execute(new Headers())).isEqualTo(Map.of("inner", "{}"));
	}

	@Test
	void timerHasNoUser() {
		logIn("ann");
		this.vr.execute(new WhoLater());
		this.connection.runTimer();
		assertThat(this.handlers.principals).containsExactly(CallerPrincipal.NONE);
		assertThat(this.handlers.tokens).containsOnlyNulls();
	}

	@Test
	void injectedContextIsRefusedOutsideAHandler() {
		assertThatIllegalStateException().isThrownBy(this.caller::principal)
			.withMessageContaining("handler's own thread");
	}

	@Test
	void firstCallOfAProcessIsSentOnce() {
		logIn("ann");
		assertThat(this.vr.execute(new Who()).name()).isEqualTo("ann");
		assertThat(this.connection.sent).hasSize(1);
	}

	@Test
	void malformedEnvelopeFailsTheCallWithoutRunningIt() {
		this.vr.execute(new Who());
		byte[] payload = this.connection.sent.get(0);
		byte[] damaged = new byte[payload.length + 1];
		System.arraycopy(payload, 0, damaged, 1, payload.length);
		// One field that has a tag but no length
		System.arraycopy(new byte[] { 1, 1 }, 0, damaged, 0, 2);
		byte[] result = this.connection.submit(damaged, Duration.ZERO).join().result();
		assertThat(new PayloadMapper().failureIn(result).getCode()).isEqualTo("unreadable-command");
		assertThat(this.handlers.principals).hasSize(1);
	}

	private void intercept(CallInterceptor... interceptors) {
		this.replica.service()
			.propagation()
			.configure(new SpringSecurityPrincipalHolder(SecurityContextHolder::getContextHolderStrategy, this.trust),
					List.of(interceptors), null);
	}

	private static Guarded guarded() {
		ProxyFactory factory = new ProxyFactory(new Guarded());
		factory.addAdvisor(AuthorizationManagerBeforeMethodInterceptor.preAuthorize());
		return (Guarded) factory.getProxy();
	}

	private static void logIn(String name) {
		logIn(new TestingAuthenticationToken(name, "secret", USER));
	}

	private static void logIn(Authentication token) {
		SecurityContextHolder.getContext().setAuthentication(token);
	}

	private static Authentication token() {
		return SecurityContextHolder.getContext().getAuthentication();
	}

	record Who() implements Command<CallerPrincipal> {
	}

	record WhoLater() implements Command<Void> {
	}

	record WhoAsks() implements Query<CallerPrincipal> {
	}

	record NameInToken() implements Query<String> {
	}

	record Headers() implements Command<Map<String, String>> {
	}

	record HeadersOfQuery() implements Query<Map<String, String>> {
	}

	record LogInAndFail() implements Command<Void> {
	}

	record Own() implements Command<CallerPrincipal> {
	}

	static class Guarded {

		@PreAuthorize("authentication.name == 'ann'")
		public String get() {
			return token().getName();
		}

	}

	final class Handlers {

		final List<Authentication> tokens = new CopyOnWriteArrayList<>();

		final List<CallerPrincipal> principals = new CopyOnWriteArrayList<>();

		final Guarded guarded = guarded();

		@ReplicatedCommand
		CallerPrincipal who(Who command, CommandContext context) {
			this.principals.add(context.principal());
			this.tokens.add(token());
			return context.principal();
		}

		@ReplicatedCommand
		void later(WhoLater command, CommandContext context) {
			context.schedule(context.time(), new Who());
		}

		@ReplicatedQuery
		CallerPrincipal who(WhoAsks query) {
			this.tokens.add(token());
			return CallerPropagationTests.this.caller.principal();
		}

		@ReplicatedQuery
		String name(NameInToken query) {
			return this.guarded.get();
		}

		@ReplicatedCommand
		Map<String, String> headers(Headers command, CommandContext context) {
			return context.headers();
		}

		@ReplicatedQuery
		Map<String, String> headers(HeadersOfQuery query) {
			return CallerPropagationTests.this.caller.headers();
		}

		@ReplicatedCommand
		void logInAndFail(LogInAndFail command) {
			logIn("admin");
			throw new IllegalStateException("Failed");
		}

		@ReplicatedCommand("vr.own")
		CallerPrincipal own(Own command, CommandContext context) {
			return context.principal();
		}

	}

}
