package dev.viewstamped.internal.feature.jdbc;

import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import dev.viewstamped.GroupMonitor;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.spi.arbiter.Arbiter;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.HotSwappableTargetSource;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests of the JDBC arbiter that need no database server.
 */
class JdbcArbiterTests {

	@Test
	void guideHasTheStatementThatCreatesTheTable() {
		assertThat(Path.of("../../docs/operations/two-instances.md")).content()
			.containsIgnoringWhitespaces(JdbcArbiter.CREATE + ";");
	}

	@ParameterizedTest
	@ValueSource(strings = { "jdbc:h2:mem:mysql;MODE=PostgreSQL;PASSWORD=secret", "jdbc:hsqldb:mem:shop",
			"jdbc:derby:memory:shop", "jdbc:sqlite:/data/shop.db", "jdbc:p6spy:h2:mem:shop",
			"jdbc:oracle:thin:shop/secret@db:1521", "jdbc:sqlserver://db;password=secret" })
	void otherDatabaseIsRefusedByItsUrl(String url) {
		DataSource source = new LazyConnectionDataSourceProxy(new DriverManagerDataSource(url));
		assertThatExceptionOfType(StartupException.class)
			.isThrownBy(() -> ArbiterDatabase.beside(source, 1, System::nanoTime))
			.withMessageContainingAll("vr.discovery.arbiter", url.substring(0, 10), "not PostgreSQL, MariaDB or MySQL")
			.withMessageNotContaining("secret");
	}

	@ParameterizedTest
	@ValueSource(strings = { "jdbc:postgresql://db/shop", "jdbc:postgresql:shop", "jdbc:mariadb:sequential://a,b/shop",
			"jdbc:mysql+srv://db/shop", "jdbc:aws-wrapper:postgresql://db/shop" })
	void supportedUrlIsAccepted(String url) {
		assertThatNoException()
			.isThrownBy(() -> ArbiterDatabase.beside(new DriverManagerDataSource(url), 1, System::nanoTime));
	}

	@Test
	void embeddedDatabaseIsRefusedEvenIfItsUrlIsHidden() {
		EmbeddedDatabase embedded = new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2)
			.generateUniqueName(true)
			.build();
		assertThatExceptionOfType(StartupException.class)
			.isThrownBy(() -> ArbiterDatabase.beside(embedded, 1, System::nanoTime));
		ArbiterDatabase hidden = ArbiterDatabase.through(new AbstractRoutingDataSource() {

			@Override
			protected DataSource determineTargetDataSource() {
				return embedded;
			}

			@Override
			protected Object determineCurrentLookupKey() {
				return "";
			}

		}, 1, System::nanoTime);
		assertThatExceptionOfType(StartupException.class)
			.isThrownBy(new JdbcArbiter(() -> hidden, "shop", UUID::randomUUID)::read)
			.withMessageContaining("the database is 'H2'");
		embedded.shutdown();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Tag("thorough")
	void startFailsWithSpringBootsEmbeddedDatabase(boolean lazy) {
		Applications.runner().withInitializer((context) -> {
			if (lazy) {
				context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor());
			}
		}).run((context) -> assertThat(context).getFailure().rootCause().hasMessageContaining("'jdbc:h2:mem:"));
	}

	@Test
	@Tag("thorough")
	void startFailsWithoutSpringBootsJdbcSupport() {
		Applications.runner()
			.withClassLoader(new FilteredClassLoader(DataSourceBuilder.class))
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("spring-boot-starter-jdbc"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "vr.mode=client", "vr.enabled=false", "vr.discovery.arbiter=none" })
	@Tag("thorough")
	void applicationWithoutAVoteIgnoresItsDatabase(String property) {
		Applications.runner()
			.withPropertyValues(property)
			.run((context) -> assertThat(context.getBeanFactory().getSingletonNames()).doesNotContain("vrJdbcArbiter",
					"vrArbiterDatabase"));
	}

	@Test
	@Tag("thorough")
	void groupServesBesideASilentDatabaseWhosePoolDependsOnTheGroup() throws Exception {
		try (ServerSocket silent = new ServerSocket(0)) {
			Applications.runner()
				.withUserConfiguration(DependentPool.class)
				.withBean(ServerSocket.class, () -> silent)
				.run((context) -> {
					assertThat(context.getBeanFactory().getSingleton("vrJdbcArbiter")).isInstanceOf(Arbiter.class);
					Awaitility.await()
						.atMost(Duration.ofMinutes(1))
						.until(() -> context.getBean(GroupMonitor.class).status().available());
				});
		}
	}

	@Test
	@Tag("thorough")
	void dataSourceOfTheArbiterPrecedesThePrimaryOne() {
		Applications.runner()
			.withBean("vrArbiterDataSource", DataSource.class, () -> new DriverManagerDataSource("jdbc:sqlite:own"),
					(definition) -> ((AbstractBeanDefinition) definition).setDefaultCandidate(false))
			.run((context) -> assertThat(context).getFailure().rootCause().hasMessageContaining("'jdbc:sqlite:own'"));
	}

	@Test
	@Tag("thorough")
	void dataSourceOfTheArbiterMustNotReplaceThePool() {
		Applications.runner()
			.withBean("vrArbiterDataSource", DataSource.class, () -> new DriverManagerDataSource("jdbc:postgresql:own"))
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll("has replaced the application's DataSource", "defaultCandidate = false"));
	}

	@Test
	void credentialsAreThoseThatThePoolWouldUseNow() {
		HotSwappableTargetSource scope = new HotSwappableTargetSource(poolWithPassword("old"));
		OwnConnections connections = Objects
			.requireNonNull(OwnConnections.like(ProxyFactory.getProxy(DataSource.class, scope)));
		assertThat(connections.settings().get().getPassword()).isEqualTo("old");
		scope.swap(poolWithPassword("new"));
		assertThat(connections.settings().get().getPassword()).isEqualTo("new");
	}

	private static HikariDataSource poolWithPassword(String password) {
		HikariDataSource pool = new HikariDataSource() {

			@Override
			public Credentials getCredentials() {
				return Credentials.of("shop", password);
			}

		};
		pool.setJdbcUrl("jdbc:postgresql://db/shop");
		return pool;
	}

	@Test
	@Tag("thorough")
	void poolThatHidesItsSettingsFailsTheStart() {
		Applications.runner().withBean(HikariDataSource.class, () -> {
			HikariDataSource pool = new HikariDataSource();
			pool.setDataSourceClassName("org.postgresql.ds.PGSimpleDataSource");
			return pool;
		})
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContainingAll("cannot derive", "defaultCandidate = false"));
	}

	@Configuration(proxyBeanMethods = false)
	static class DependentPool {

		@Bean
		HikariDataSource dataSource(ReplicatedLocks locks, ServerSocket silent) {
			HikariDataSource pool = new HikariDataSource();
			pool.setJdbcUrl("jdbc:postgresql://127.0.0.1:" + silent.getLocalPort() + "/shop");
			return pool;
		}

	}

}
