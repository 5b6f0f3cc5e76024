package dev.viewstamped.jdbc.autoconfigure;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import javax.sql.DataSource;

import dev.viewstamped.internal.feature.jdbc.ArbiterDatabase;
import dev.viewstamped.internal.feature.jdbc.JdbcArbiter;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.spi.arbiter.Arbiter;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for
 * {@code vr.discovery.arbiter=jdbc}. The arbiter looks up the {@link DataSource} only
 * after all other beans exist, so that and its migrations may depend on the group.
 */
@AutoConfiguration
@ConditionalOnClass(DataSourceBuilder.class)
@ConditionalOnProperty(name = "vr.discovery.arbiter", havingValue = "jdbc")
@ConditionalOnMissingBean(Arbiter.class)
public final class VrJdbcAutoConfiguration {

	private static final String OWN_DATA_SOURCE = "vrArbiterDataSource";

	private static final String DECLARATION = "'@Bean(defaultCandidate = false) DataSource " + OWN_DATA_SOURCE
			+ "() { return new DriverManagerDataSource(url, username, password); }'.";

	private static final int TIMEOUT_SECONDS = 2;

	/**
	 * Check the bean before a migration can run on the wrong database.
	 */
	@Bean
	static BeanFactoryPostProcessor vrArbiterDataSourceCheck() {
		return (beans) -> {
			List<String> candidates = Stream.of(beans.getBeanNamesForType(DataSource.class, true, false))
				.filter((name) -> !beans.containsBeanDefinition(name)
						|| (beans.getMergedBeanDefinition(name) instanceof AbstractBeanDefinition it
								&& it.isDefaultCandidate() && it.isAutowireCandidate()))
				.toList();
			if (candidates.equals(List.of(OWN_DATA_SOURCE))) {
				throw new StartupException(
						"The bean '" + OWN_DATA_SOURCE + "' has replaced the application's DataSource",
						"Remove or rename it, or declare it as " + DECLARATION);
			}
		};
	}

	@Bean
	@Lazy
	@DependsOnDatabaseInitialization
	ArbiterDatabase vrArbiterDatabase(BeanFactory beans) {
		if (beans.containsBean(OWN_DATA_SOURCE)) {
			return ArbiterDatabase.through(beans.getBean(OWN_DATA_SOURCE, DataSource.class), TIMEOUT_SECONDS,
					System::nanoTime);
		}
		DataSource primary = beans.getBeanProvider(DataSource.class).getIfUnique();
		if (primary == null) {
			throw needsDataSource("the application has no primary DataSource");
		}
		return ArbiterDatabase.beside(primary, TIMEOUT_SECONDS, System::nanoTime)
			.orElseThrow(() -> needsDataSource(
					"the arbiter needs its own connections, and cannot derive their settings from a "
							+ primary.getClass().getName()));
	}

	private static StartupException needsDataSource(String reason) {
		return StartupException.ofProperty("vr.discovery.arbiter", "jdbc", reason,
				"Declare a DataSource with a short connect timeout as " + DECLARATION);
	}

	@Bean
	@Lazy
	JdbcArbiter vrJdbcArbiter(ObjectProvider<ArbiterDatabase> database, Environment environment) {
		return new JdbcArbiter(database::getObject,
				environment.resolvePlaceholders("${vr.group:${spring.application.name:vr}}@${vr.discovery.dns:}"),
				UUID::randomUUID);
	}

}
